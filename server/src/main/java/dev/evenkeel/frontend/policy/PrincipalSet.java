package dev.evenkeel.frontend.policy;

import java.util.Map;
import java.util.Set;

/// The `Principal` or `NotPrincipal` element of a statement.
///
/// @param names ARNs, or `*` for everyone
/// @param isNegated whether the element is `NotPrincipal`
record PrincipalSet(Set<String> names, boolean isNegated) {
  static final String EVERYONE = "*";

  /// How specifically the element refers to a caller, from least to most.
  enum Match {
    NONE,
    ACCOUNT,
    ROLE,
    EVERYONE,
    CALLER
  }

  /// @param ids the unique IDs that named users and roles had when the policy was written. Another
  ///   principal with the same name does not count as named.
  /// @param isDeny whether `*` includes callers from outside the account
  Match match(Principal caller, Map<String, String> ids, boolean isDeny) {
    Match match = Match.NONE;
    if (isNamed(caller.arn(), caller, ids)) {
      match = Match.CALLER;
    } else if (names.contains(EVERYONE) && (isDeny || caller.isInAccount())) {
      match = Match.EVERYONE;
    } else if (caller.roleArn() != null && isNamed(caller.roleArn(), caller, ids)) {
      match = Match.ROLE;
    } else if (names.contains(Principal.ROOT_ARN) && caller.isInAccount()) {
      match = Match.ACCOUNT;
    }
    return !isNegated ? match : match.compareTo(Match.ACCOUNT) > 0 ? Match.NONE : Match.CALLER;
  }

  private boolean isNamed(String arn, Principal caller, Map<String, String> ids) {
    return names.contains(arn) && ids.getOrDefault(arn, caller.id()).equals(caller.id());
  }
}
