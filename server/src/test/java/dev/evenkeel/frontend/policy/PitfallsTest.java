package dev.evenkeel.frontend.policy;

import static dev.evenkeel.node.AccessClient.TABLE;
import static dev.evenkeel.node.AccessClient.allow;
import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.memory.HeapCache;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PitfallsTest {
  @ParameterizedTest
  @CsvSource({
    "StringEquals, gitlab.com:sub, project_path:acme/shop, 0",
    "StringLike, GitLab.com:sub, project_path:acme/*, 0",
    "StringLike, gitlab.com:sub, *, 1",
    "StringLike, gitlab.com:sub, project_path:*:ref:main, 1",
    "StringEquals, gitlab.com:sub, ${gitlab.com:sub}, 1",
    "StringNotEquals, gitlab.com:sub, project_path:acme/shop, 1",
    "Null, gitlab.com:sub, false, 1",
    "StringEquals, gitlab.com:aud, sts.amazonaws.com, 1",
    "StringEqualsIfExists, other.example:sub, acme, 1",
  })
  void aSharedIssuerNeedsASubjectThatNamesTheCustomer(
      String operator, String key, String value, int warnings) throws InvalidPolicyException {
    String statement =
        "{'Effect':'Allow','Action':'sts:AssumeRoleWithWebIdentity','Principal':{'Federated':'%soidc-provider/gitlab.com'},'Condition':{'%s':{'%s':'%s'}}}"
            .formatted(Principal.IAM, operator, key, value);

    assertThat(Policy.parse(policy(statement), Policy.Type.TRUST).warnings()).hasSize(warnings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Principal':'*','Resource':'arn:aws:dynamodb:*:#:table/${aws:username}'",
        "'Principal':{'AWS':'#'},'Resource':'*'",
        "'Principal':'*','Resource':'*','Condition':{'ArnLike':{'aws:PrincipalArn':'arn:aws:iam::#:role/*'}}",
        "'Principal':'*','Resource':'*','Condition':{'StringEquals':{'aws:PrincipalAccount':'#'}}",
      })
  void anotherAccountIsADefect(String members) throws InvalidPolicyException {
    String document = policy("{'Effect':'Deny','Action':'dynamodb:*'," + members + "}");

    assertThat(defect(document.replace("#", Principal.ACCOUNT))).isEmpty();
    assertThat(defect(document.replace("#", "111122223333")))
        .contains("(Deny) names the account 111122223333");
  }

  @ParameterizedTest
  @CsvSource({
    "Deny, Resource, us-east-1, us-west-2, true",
    "Allow, NotResource, us-east-1, us-west-2, true",
    "Deny, Resource, us-east-1, local, false",
    "Deny, Resource, us-east-1, *, false",
    "Allow, Resource, us-east-1, us-west-2, false",
  })
  void aRestrictionMustNameThisRegion(
      String effect, String element, String first, String second, boolean isDefect)
      throws InvalidPolicyException {
    String statement =
        "{'Effect':'%s','Principal':'*','Action':'*','%s':['arn:aws:dynamodb:%s:*:table/a','arn:aws:dynamodb:%s:*:table/a']}"
            .formatted(effect, element, first, second);

    assertThat(defect(policy(statement)).contains("replace its region with local"))
        .isEqualTo(isDefect);
  }

  private static String defect(String document) throws InvalidPolicyException {
    return Policy.parse(document, Policy.Type.RESOURCE).defect(List.of("local")).orElse("");
  }

  /// The statement is the only one, or follows one that allows everything if it is a `Deny`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Deny  | 'Resource':'@wages'                                                 | orders
          Deny  | 'Resource':'*','Condition':{'StringEquals':{'aws:ResourceAccount':#}} | ``
          Deny  | 'Resource':'@wages','Condition':{'StringNotEquals':{'aws:ResourceAccount':'#'}} | orders wages
          Deny  | 'NotResource':'@orders'                                             | ``
          Allow | 'NotResource':'@wages'                                              | orders
          Allow | 'Resource':'@orders'                                                | ``
          """)
  void aStoredRestrictionTakesEffectButNothingMoreIsAllowed(
      String effect, String members, String allowed) {
    String statement =
        "{'Effect':'%s','Action':'dynamodb:*',%s}"
            .formatted(effect, members.replace("@", "arn:aws:dynamodb:us-east-1:#:table/"))
            .replace("#", "111122223333");
    Policy stored =
        new StoredPolicies(HeapCache.NONE)
            .identity(
                effect.equals("Deny") ? policy(allow("*", "*"), statement) : policy(statement));
    Context context =
        key ->
            key.kind() == ConditionKey.Kind.RESOURCE_ACCOUNT
                ? List.of(Principal.ACCOUNT)
                : List.of();

    assertThat(
            Stream.of("orders", "wages")
                .filter(table ->
                    allows(stored, new Access("dynamodb:Scan", TABLE + table, null, context)))
                .collect(Collectors.joining(" ")))
        .isEqualTo(allowed);
  }

  private static boolean allows(Policy policy, Access access) {
    List<Statement> matching =
        policy.statements(access.action()).stream()
            .filter(each ->
                each.coversResource(access) && each.failedCondition(access.context()) == null)
            .toList();
    return !matching.isEmpty() && matching.stream().noneMatch(Statement::isDeny);
  }
}
