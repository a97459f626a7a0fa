package dev.evenkeel.frontend.api;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.ResourcePolicy;
import dev.evenkeel.frontend.iam.PolicyWarnings;
import dev.evenkeel.kit.NewTable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResourcePolicyTest {
  private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/abc";
  private static final String NOT_FOUND =
      "PolicyNotFoundException: Resource-based policy not found for the provided ResourceArn: ";
  private static final String INVALID =
      "ValidationException: One or more parameter values were invalid: ";
  private static final String DENIES_SCANS =
      "{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Principal':'*',"
          + "'Action':'dynamodb:Scan','Resource':'*'}]}";

  private final TestTables tables = new TestTables();

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  /// @param policy JSON with single quotes, or empty to omit the policy
  private static String request(String policy, String more) {
    String text = policy.replace("\\", "\\\\").replace("'", "\\\"");
    return "{\"ResourceArn\":\""
        + ARN
        + "\""
        + (policy.isEmpty() ? "" : ",\"Policy\":\"" + text + "\"")
        + more
        + "}";
  }

  private String put(String policy) {
    return tables.call("PutResourcePolicy", request(policy, ""));
  }

  private String shown() {
    return tables.call("GetResourcePolicy", request("", "")).replace("\\\"", "'");
  }

  private static String expecting(String revision) {
    return ",\"ExpectedRevisionId\":\"" + revision + "\"";
  }

  @Test
  void putsGetsAndDeletesPolicy() {
    tables.create("abc");
    assertThat(tables.rejection("GetResourcePolicy", request("", ""))).isEqualTo(NOT_FOUND + ARN);
    assertThat(put(DENIES_SCANS)).isEqualTo("{\"RevisionId\":\"1700000000000\"}");
    assertThat(shown())
        .isEqualTo("{\"Policy\":\"" + DENIES_SCANS + "\",\"RevisionId\":\"1700000000000\"}");
    assertThat(tables.call("DeleteResourcePolicy", request("", "")))
        .isEqualTo("{\"RevisionId\":\"1700000000000\"}");
    assertThat(tables.call("DeleteResourcePolicy", request("", ""))).isEqualTo("{}");
    assertThat(tables.rejection("GetResourcePolicy", request("", ""))).isEqualTo(NOT_FOUND + ARN);
  }

  @Test
  void revisionChangesOnlyIfPolicyChanges() {
    tables.create("abc");
    put(DENIES_SCANS);
    tables.environment.wallMillis = 1_700_000_000_005L;
    assertThat(put("  " + DENIES_SCANS.replace("'dynamodb:Scan'", "[ 'dynamodb:Scan' ]")))
        .isEqualTo("{\"RevisionId\":\"1700000000000\"}");
    assertThat(put(DENIES_SCANS.replace("Scan", "Query")))
        .isEqualTo("{\"RevisionId\":\"1700000000005\"}");
    assertThat(put(DENIES_SCANS)).isEqualTo("{\"RevisionId\":\"1700000000006\"}");
  }

  @Test
  void noPolicyMatchesOnlyTableWithoutPolicy() {
    tables.create("abc");
    String request = request(DENIES_SCANS, expecting("NO_POLICY"));
    assertThat(tables.call("PutResourcePolicy", request)).contains("RevisionId");
    assertThat(tables.rejection("PutResourcePolicy", request))
        .endsWith(
            "with revision id NO_POLICY, but the policy associated to target table abc has revision id 1700000000000.");
  }

  @Test
  void checksExpectedRevision() {
    tables.create("abc");
    assertThat(tables.rejection("PutResourcePolicy", request(DENIES_SCANS, expecting("7"))))
        .startsWith(
            NOT_FOUND
                + "Requested update for policy with revision id 7, but table abc has no associated");
    put(DENIES_SCANS);
    assertThat(tables.rejection("DeleteResourcePolicy", request("", expecting("7"))))
        .startsWith(
            NOT_FOUND
                + "Requested update for policy with revision id 7, but the policy associated to"
                + " target table abc has revision id 1700000000000.");
    assertThat(tables.call("DeleteResourcePolicy", request("", expecting("1700000000000"))))
        .contains("1700000000000");
  }

  /// Members are reordered, single-element lists are unwrapped, and account IDs become root user
  /// ARNs.
  @Test
  void normalizesPolicy() {
    tables.create("abc");
    put(
        """
        { 'Statement' : { 'Resource': ['*'], 'Action': ['dynamodb:Query', 'dynamodb:GetItem'],
          'Condition': {'StringEquals': {'aws:PrincipalAccount': ['1']}}, 'Effect': 'allow', 'Sid': 'a',
          'Principal': {'AWS': ['000000000000', 'arn:aws:iam::000000000000:root']} } }\
        """
            .replace('\n', ' '));
    assertThat(shown())
        .contains(
            "{'Version':'2008-10-17','Statement':[{'Sid':'a','Effect':'Allow','Principal':{'AWS':"
                + "'arn:aws:iam::000000000000:root'},'Action':['dynamodb:Query','dynamodb:GetItem'],"
                + "'Resource':'*','Condition':{'StringEquals':{'aws:PrincipalAccount':'1'}}}]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {not json                                                                     | Invalid policy document: This policy contains invalid Json
          []                                                                            | Invalid policy document: This policy contains invalid Json
          {'Statement':[],'Statement':[]}                                               | Invalid policy document: This policy contains invalid Json
          {'Statement':[1]}                                                             | Invalid policy document: This policy contains invalid Json
          null                                                                          | Invalid policy document: This text appears not to be a policy
          {'Statement':[]}                                                              | Invalid policy document: Could not parse the policy: Statement is empty!
          {'Statement':{'Effect':'Deny','Principal':'*','Action':['dynamodb:Fly','dynamodb:Scan','dynamodb:GetRecords'],'Resource':'*'}} | Invalid policy document: The following action names are invalid: "dynamodb:Fly", "dynamodb:GetRecords"
          {'Statement':{'Effect':'Allow','Principal':{'AWS':'000000000000'},'Action':'dynamodb:ExecuteStatement','Resource':'*'}} | Invalid policy document: The following action names are invalid: "dynamodb:ExecuteStatement"
          {'Statement':{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'*'}} | Invalid policy document: Action field includes AWS services that are inconsistent with specified vendor
          {'Statement':[{}]} | Invalid policy document: Missing required field Effect
          {'Statement':{'Effect':'Deny','Principal':'*','Action':'a'}}                  | Invalid policy document: Missing required field Resource
          {'Statement':{'Effect':'Deny','Principal':'*','Action':null,'Resource':'*'}}  | Invalid policy document: Missing required field Action
          {'Statement':{'Effect':'Deny','Principal':{'AWS':[null]},'Action':'a','Resource':'*'}} | Invalid principal in policy document.
          {'Statement':[{'Sid':'a','Effect':'Deny','Principal':'*','Action':'a','Resource':'*'},{'Sid':'a','Effect':'Deny','Principal':'*','Action':'b','Resource':'*'}]} | Invalid policy document: The Statement Ids in the policy are not unique
          """)
  void rejectsInvalidPolicy(String policy, String problem) {
    tables.create("abc");
    assertThat(tables.rejection("PutResourcePolicy", request(policy, "")))
        .isEqualTo(INVALID + problem);
  }

  @Test
  void rejectsPublicOrOversizedPolicy() {
    tables.create("abc");
    for (String everybody : new String[] {"'*'", "{'AWS':'*'}", "{'AWS':['1','*']}"}) {
      String policy =
          DENIES_SCANS.replace("Deny", "Allow").replace("'*','Action'", everybody + ",'Action'");
      assertThat(tables.rejection("PutResourcePolicy", request(policy, "")))
          .startsWith("ValidationException: Resource-based policy grants unbounded access in one");
    }
    String padding = " ".repeat(20_480 - DENIES_SCANS.length());
    assertThat(put(DENIES_SCANS + padding)).contains("RevisionId");
    assertThat(tables.rejection("PutResourcePolicy", request(DENIES_SCANS + padding + " ", "")))
        .isEqualTo(INVALID + "Maximum policy size of 20480 bytes exceeded");
  }

  @Test
  void createsTableWithPolicy() {
    String create = NewTable.of("abc", "pk:S").with("'ResourcePolicy':'%s'").json();
    assertThat(tables.rejection("CreateTable", create.formatted("{}")))
        .isEqualTo(INVALID + "Invalid policy document: Missing required field Statement");
    assertThat(tables.catalogue.tables()).isEmpty();
    tables.call("CreateTable", create.formatted(DENIES_SCANS.replace("'", "\\\"")));
    assertThat(shown()).contains(DENIES_SCANS);
  }

  @Test
  void aPolicyOfClusterVersion2HasNoEffectUntilItIsPutAgain() {
    tables.create("abc");
    tables.call("PutResourcePolicy", request(DENIES_SCANS, ""));
    tables.catalogue.change(
        "abc",
        table ->
            table.withPolicy(
                new ResourcePolicy(requireNonNull(table.policy()).document(), 1, null)));
    assertThat(PolicyWarnings.of(tables.catalogue))
        .singleElement()
        .asString()
        .contains("no effect");

    tables.call("PutResourcePolicy", request(DENIES_SCANS, ""));

    assertThat(requireNonNull(tables.catalogue.named("abc").policy()).isEnforced()).isTrue();
  }
}
