package dev.evenkeel.frontend.policy;

import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;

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
  void warnsOfAnotherAccount(String members) throws InvalidPolicyException {
    String document = policy("{'Effect':'Deny','Action':'dynamodb:*'," + members + "}");

    assertThat(
            Policy.parse(document.replace("#", Principal.ACCOUNT), Policy.Type.RESOURCE).warnings())
        .isEmpty();
    assertThat(Policy.parse(document.replace("#", "111122223333"), Policy.Type.RESOURCE).warnings())
        .singleElement()
        .asString()
        .contains("(Deny) names the account 111122223333");
  }
}
