package dev.evenkeel.frontend.policy;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The result of evaluating an access. The package documentation has the rules.
///
/// @param source the kind of policy that denies, or that lacks an `Allow`; null if allowed
/// @param isExplicit whether a `Deny` statement matched
public record Decision(Principal.@Nullable Source source, boolean isExplicit) {
  private static final Decision ALLOWED = new Decision(null, false);

  public static Decision of(Principal caller, Access access) {
    Set<Principal.Source> missing = EnumSet.of(Principal.Source.IDENTITY);
    Set<Principal.Source> allowing = EnumSet.noneOf(Principal.Source.class);
    for (Principal.Attachment attached : caller.policies()) {
      missing.add(attached.source());
      for (Statement statement : attached.policy().statements(access.action())) {
        if (applies(statement, access)) {
          if (statement.isDeny()) {
            return new Decision(attached.source(), true);
          }
          allowing.add(attached.source());
        }
      }
    }
    PrincipalSet.Match grant = PrincipalSet.Match.NONE;
    Policy own = Objects.requireNonNullElse(access.policy(), Policy.EMPTY);
    for (Statement statement : own.statements(access.action())) {
      PrincipalSet.Match match = own.match(statement, caller);
      if (match != PrincipalSet.Match.NONE && applies(statement, access)) {
        if (statement.isDeny()) {
          return new Decision(Principal.Source.RESOURCE, true);
        }
        grant = match.compareTo(grant) > 0 ? match : grant;
      }
    }
    if (grant == PrincipalSet.Match.NONE && access.needsTrust()) {
      return new Decision(Principal.Source.RESOURCE, false);
    }
    missing.removeAll(allowing);
    missing.removeAll(
        switch (grant) {
          case NONE, ACCOUNT -> EnumSet.noneOf(Principal.Source.class);
          case ROLE -> EnumSet.of(Principal.Source.IDENTITY);
          case EVERYONE -> EnumSet.of(Principal.Source.IDENTITY, Principal.Source.BOUNDARY);
          case CALLER -> EnumSet.allOf(Principal.Source.class);
        });
    return missing.isEmpty() || caller.isRoot()
        ? ALLOWED
        : new Decision(missing.iterator().next(), false);
  }

  private static boolean applies(Statement statement, Access access) {
    return statement.coversResource(access) && statement.failedCondition(access.context()) == null;
  }

  public boolean isAllowed() {
    return source == null;
  }

  /// Returns AWS's message for a denial. STS gives no reason if the caller has no policy for a
  /// role.
  public String message(Principal caller, Access access) {
    String reason =
        isExplicit
            ? "with an explicit deny in "
                + (source == Principal.Source.IDENTITY ? "an " : "a ")
                + source
            : "because no "
                + (source == Principal.Source.RESOURCE ? "role trust policy" : source)
                + " allows the "
                + access.action()
                + " action";
    boolean omitsReason =
        !isExplicit
            && source == Principal.Source.IDENTITY
            && access.action().equals("sts:AssumeRole");
    return "User: "
        + caller.arn()
        + " is not authorized to perform: "
        + access.action()
        + " on resource: "
        + access.resource()
        + (omitsReason ? "" : " " + reason);
  }
}
