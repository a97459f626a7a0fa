package dev.evenkeel.frontend.policy;

import static dev.evenkeel.node.AccessClient.policy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// `PolicyOracleTest` compares ordinary evaluation with an independent evaluator. These tests cover
/// what that evaluator does not.
class PolicyTest {
  private static final String ANY = "'Action':'dynamodb:*','Resource':'*'";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Effect':'allow',$A | Invalid effect: allow
          'Effect':'Allow',$A,'Principal':'*' | Has prohibited field Principal
          'Effect':'Allow',$A,'NotAction':'a:b' | both Action and NotAction
          'Effect':'Allow',$A,'Conditions':{} | Unknown field Conditions
          'Effect':'Allow','Action':'GetItem','Resource':'*' | Invalid action: GetItem
          'Effect':'Allow','Action':[],'Resource':'*' | Action is empty
          'Effect':'Allow','Action':'*','Resource':'orders' | must be in ARN format
          'Effect':'Allow','Action':'*','Resource':'arn:${aws:nosuch}' | Unsupported policy variable
          'Effect':'Allow','Action':'*','Resource':'arn:${dynamodb:LeadingKeys}' | Unsupported policy variable
          'Effect':'Allow','Action':'*','Resource':'arn:${aws:username' | Invalid policy variable
          'Effect':'Deny','Action':'dynamodb:TransactWriteItems','Resource':'*' | is not an action
          'Effect':'Deny','Action':'dynamodb:DeleteTabel','Resource':'*' | is not an action
          'Effect':'Allow','NotAction':'dynamodb:ExecuteStatement','Resource':'*' | is not an action
          'Effect':'Deny',$A,'Condition':{'StringEquals':{'aws:SourceVpc':'a'}} | Unsupported condition key: aws:SourceVpc
          'Effect':'Deny',$A,'Condition':{'Null':{'lambda:SourceFunctionArn':'false'}} | Unsupported condition key
          'Effect':'Deny',$A,'Condition':{'Null':{'aws:PrincipalOrgID':'false'}} | Unsupported condition key
          'Effect':'Deny',$A,'Condition':{'Null':{'iam:ResourceTag/team':'false'}} | Unsupported condition key
          'Effect':'Deny',$A,'Condition':{'StringEqual':{'aws:userid':'a'}} | Unsupported condition operator
          'Effect':'Deny',$A,'Condition':{'NullIfExists':{'aws:userid':'true'}} | Unsupported condition operator
          'Effect':'Deny',$A,'Condition':{'NumericLike':{'aws:userid':'1'}} | Unsupported condition operator
          'Effect':'Deny',$A,'Condition':{'StringEquals':{}} | has no condition key
          'Effect':'Deny',$A,'Condition':{'Bool':{'aws:SecureTransport':'no'}} | Invalid value for Bool
          'Effect':'Deny',$A,'Condition':{'IpAddress':{'aws:SourceIp':'localhost'}} | Invalid value for IpAddress
          'Effect':'Deny',$A,'Condition':{'IpAddress':{'aws:SourceIp':'10.0.0.0/33'}} | Invalid value for IpAddress
          'Effect':'Deny',$A,'Condition':{'DateLessThan':{'aws:CurrentTime':'noon'}} | Invalid value for DateLessThan
          """)
  void rejectsWhatItCannotEnforce(String statement, String reason) {
    assertThatThrownBy(() ->
            Policy.parse(policy("{" + statement.replace("$A", ANY) + "}"), Policy.Type.IDENTITY))
        .hasMessageContaining(reason);
  }

  @Test
  void rejectsVariablesThatTheOldLanguageVersionWouldTakeLiterally() {
    String document =
        "{\"Statement\":{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"arn:${aws:username}\"}}";
    assertThatThrownBy(() -> Policy.parse(document, Policy.Type.IDENTITY))
        .hasMessageContaining("require \"Version\"");
  }

  @Test
  void ignoresStatementsForOtherServices() throws Exception {
    assertThat(
            allows(
                Context.EMPTY,
                "{'Effect':'Allow'," + ANY + "}",
                "{'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'s3:prefix':'a'}}}"))
        .isTrue();
  }

  @Test
  void wildcardsInAVariablesValueAreOrdinaryCharacters() throws Exception {
    String own =
        "{'Effect':'Allow',%s,'Condition':{'StringLike':{'dynamodb:LeadingKeys':'${aws:username}${*}'}}}"
            .formatted(ANY);
    Context user = Context.EMPTY.with(ConditionKey.Kind.USER_NAME, "a?");
    assertThat(allows(user.with(ConditionKey.Kind.LEADING_KEYS, "a?*"), own)).isTrue();
    assertThat(allows(user.with(ConditionKey.Kind.LEADING_KEYS, "ab*"), own)).isFalse();
    assertThat(allows(user.with(ConditionKey.Kind.LEADING_KEYS, "a?b"), own)).isFalse();
  }

  @Test
  void anOperatorWithoutASetPrefixErrsOnTheSideOfDenying() throws Exception {
    String onKeys = "{'Effect':'%s',%s,'Condition':{'StringEquals':{'dynamodb:LeadingKeys':'a'}}}";
    Context both = Context.EMPTY.withAll(ConditionKey.Kind.LEADING_KEYS, List.of("a", "b"));
    assertThat(allows(both, onKeys.formatted("Allow", ANY))).isFalse();
    assertThat(allows(both, "{'Effect':'Allow'," + ANY + "}", onKeys.formatted("Deny", ANY)))
        .isFalse();
  }

  @Test
  void aVariableWithoutAValueNeverWidensAccess() throws Exception {
    String notOwn =
        "{'Effect':'%s',%s,'Condition':{'StringNotEquals':{'aws:userid':'${aws:username}'}}}";
    Context nameless = Context.EMPTY.with(ConditionKey.Kind.USER_ID, "id");
    assertThat(allows(nameless, notOwn.formatted("Allow", ANY))).isFalse();
    assertThat(allows(nameless, "{'Effect':'Allow'," + ANY + "}", notOwn.formatted("Deny", ANY)))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "arn:aws:sts::000000000000:assumed-role/r/s,true",
    "arn:aws:iam::000000000000:role/r,false",
    "*,false"
  })
  void onlyNamingTheSessionOverridesItsPolicy(String named, boolean isAllowed) throws Exception {
    Principal session =
        new Principal(
            "arn:aws:sts::000000000000:assumed-role/r/s",
            Principal.IAM + "role/r",
            "id",
            "",
            List.of(new Principal.Attachment(Principal.Source.SESSION, "", Policy.EMPTY)),
            Context.EMPTY,
            List.of());
    Policy own =
        Policy.parse(
            policy("{'Effect':'Allow','Principal':{'AWS':'%s'},%s}".formatted(named, ANY)),
            Policy.Type.RESOURCE);
    assertThat(
            Decision.of(session, new Access("dynamodb:Scan", "arn", own, Context.EMPTY))
                .isAllowed())
        .isEqualTo(isAllowed);
  }

  @Test
  void globsAgreeWithRegularExpressions() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String pattern = text(random, "a", "b", "😀", "*", "?");
      String value = text(random, "a", "b", "😀");
      assertThat(Glob.of(pattern).matches(value))
          .as("%s on %s", pattern, value)
          .isEqualTo(value.matches(pattern.replace("?", ".").replace("*", ".*")));
    }
  }

  /// A backtracking matcher would not finish this test.
  @Test
  void matchingIsNotExponential() {
    assertThat(Glob.of("*a".repeat(1_000) + "b").matches("a".repeat(2_048))).isFalse();
  }

  @Test
  void aWildcardInTheRegionCannotReachTheResourceName() {
    assertThat(
            Glob.of("arn:aws:dynamodb:*:*:table/a")
                .matchesArn("arn:aws:dynamodb:r:1:table/b/stream/0:0:table/a"))
        .isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void builtInPoliciesAreValid(BuiltInPolicy builtIn) throws Exception {
    assertThat(
            Policy.parse(builtIn.document(), Policy.Type.IDENTITY)
                .statements("dynamodb:DescribeStream")
                .isEmpty())
        .isEqualTo(builtIn == BuiltInPolicy.AWS_LAMBDA_BASIC);
  }

  @ParameterizedTest
  @CsvSource({"iam:PassedToService", "iam:AWSServiceName", "aws:CalledVia", "s3:prefix"})
  void aKeyThatNoRequestSetsIsAbsent(String key) throws Exception {
    String statement =
        "{'Effect':'Allow'," + ANY + ",'Condition':{'StringLike':{'" + key + "':'*'}}}";
    assertThat(allows(Context.EMPTY, statement)).isFalse();
    assertThat(allows(Context.EMPTY, statement.replace("Like", "LikeIfExists"))).isTrue();
  }

  private static String text(Random random, String... alphabet) {
    return random
        .ints(random.nextInt(7), 0, alphabet.length)
        .mapToObj(i -> alphabet[i])
        .collect(Collectors.joining());
  }

  private static boolean allows(Context context, String... statements)
      throws InvalidPolicyException {
    Principal.Attachment attached =
        new Principal.Attachment(
            Principal.Source.IDENTITY, "", Policy.parse(policy(statements), Policy.Type.IDENTITY));
    Principal user = new Principal("arn", "id", "", List.of(attached), context);
    return Decision.of(
            user, new Access("dynamodb:GetItem", "arn:aws:dynamodb:r:1:table/t", null, context))
        .isAllowed();
  }
}
