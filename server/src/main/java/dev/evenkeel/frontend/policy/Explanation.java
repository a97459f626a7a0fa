package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How one policy treats an access.
///
/// @param findings one sentence for each statement that covers the action
public record Explanation(Principal.Attachment attachment, List<String> findings) {
  /// Explains the caller's policies, then the resource's.
  public static List<Explanation> of(Principal caller, Access access) {
    List<Principal.Attachment> all = new ArrayList<>(caller.policies());
    @Nullable Policy own = access.policy();
    if (own != null) {
      all.add(new Principal.Attachment(Principal.Source.RESOURCE, access.resource(), own));
    }
    return all.stream()
        .map(each ->
            new Explanation(
                each,
                each.policy().statements(access.action()).stream()
                    .map(statement -> finding(each.policy(), statement, caller, access))
                    .toList()))
        .toList();
  }

  private static String finding(
      Policy policy, Statement statement, Principal caller, Access access) {
    String skipped =
        statement.label() + (statement.isDeny() ? " (Deny)" : " (Allow)") + " does not apply: ";
    PrincipalSet.Match match = policy.match(statement, caller);
    if (match == PrincipalSet.Match.NONE) {
      return skipped + "it is for other principals";
    }
    if (!statement.coversResource(access)) {
      return skipped + "it is for other resources";
    }
    @Nullable Condition failed = statement.failedCondition(access.context());
    if (failed != null) {
      Collection<String> values = access.context().values(failed.key());
      return skipped
          + "the condition "
          + failed
          + " is false, because the key is "
          + (values.isEmpty() ? "absent" : values);
    }
    if (statement.isDeny()) {
      return statement.label() + " denies the request";
    }
    return statement.label()
        + (match == PrincipalSet.Match.ACCOUNT
            ? " names the account, so an identity-based policy must also allow the request"
            : " allows the request");
  }
}
