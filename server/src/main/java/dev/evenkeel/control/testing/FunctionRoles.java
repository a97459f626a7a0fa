package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.FunctionRole;
import dev.evenkeel.frontend.policy.Access;
import dev.evenkeel.frontend.policy.BuiltInPolicy;
import dev.evenkeel.frontend.policy.Decision;
import dev.evenkeel.frontend.policy.InvalidPolicyException;
import dev.evenkeel.frontend.policy.Policy;
import dev.evenkeel.frontend.policy.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The roles of the functions in the templates of `--init`.
record FunctionRoles(List<FunctionRole> roles) {
  /// AWS's managed policies that give access to DynamoDB. All others can be left out.
  private static final Pattern RELEVANT =
      Pattern.compile(".*DynamoDB.*|(ReadOnly|PowerUser|ViewOnly|Administrator)Access");

  /// A function's role, ready for use.
  record Session(String function, Principal principal) {}

  /// @throws ApiException if the function is unknown, or its permissions cannot be determined
  Session session(String function) {
    List<FunctionRole> named = roles.stream().filter(it -> it.names().contains(function)).toList();
    if (named.size() > 1) {
      throw ApiException.validation(
          "Several functions are named '"
              + function
              + "'; use a unique logical ID or FunctionName");
    }
    if (named.isEmpty()) {
      throw ApiException.validation(
          "The templates of --init have no function '"
              + PlainText.line(function)
              + "'"
              + (roles.isEmpty() ? "" : "; use one of ")
              + roles.stream().map(it -> it.names().getFirst()).collect(Collectors.joining(", ")));
    }
    return new Session(function, principal(named.getFirst()));
  }

  /// Whether some role allows an action on a table, but no role allows it on the index. A request
  /// does not show which function has sent it, so any role could be the right one.
  boolean allowOnlyTable(Access onIndex) {
    List<Principal> all = new ArrayList<>();
    try {
      roles.forEach(role -> all.add(principal(role)));
      return all.stream().noneMatch(each -> Decision.of(each, onIndex).isAllowed())
          && all.stream().anyMatch(each -> allowsOnlyTable(each, onIndex));
    } catch (ApiException _) {
      // A role with unknown permissions may allow the index.
      return false;
    }
  }

  static boolean allowsOnlyTable(Principal principal, Access onIndex) {
    String table = onIndex.resource().substring(0, onIndex.resource().indexOf("/index/"));
    Access onTable = new Access(onIndex.action(), table, onIndex.policy(), onIndex.context());
    return !Decision.of(principal, onIndex).isAllowed()
        && Decision.of(principal, onTable).isAllowed();
  }

  private static Principal principal(FunctionRole role) {
    @Nullable String problem = role.problem();
    if (problem != null) {
      throw unusable(role, problem);
    }
    List<String> documents = new ArrayList<>(Stream.ofNullable(role.document()).toList());
    for (String name : role.managedPolicies()) {
      if (RELEVANT.matcher(name).matches()) {
        documents.add(
            Stream.of(BuiltInPolicy.values())
                .filter(each -> each.policyName().equals(name))
                .findAny()
                .orElseThrow(
                    () -> unusable(role, "the managed policy " + name + " is not supported"))
                .document());
      }
    }
    List<Principal.Attachment> policies = new ArrayList<>();
    for (String document : documents) {
      try {
        Policy policy = Policy.parseStored(document, Policy.Type.IDENTITY);
        policies.add(new Principal.Attachment(Principal.Source.IDENTITY, "template", policy));
      } catch (InvalidPolicyException e) {
        throw unusable(role, e.reason());
      }
    }
    String name = role.names().getFirst();
    String roleArn = Principal.IAM + "role/" + name;
    String id = "function:" + name;
    return new Principal(
        "arn:aws:sts::" + Principal.ACCOUNT + ":assumed-role/" + name + "/" + name,
        roleArn,
        id,
        "",
        policies,
        Principal.context("AssumedRole", roleArn, id),
        List.of());
  }

  private static ApiException unusable(FunctionRole role, String reason) {
    return ApiException.validation(
        "Cannot use the role of function " + role.names().getFirst() + ": " + reason);
  }
}
