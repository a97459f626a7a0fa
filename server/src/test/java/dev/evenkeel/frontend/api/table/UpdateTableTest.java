package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.TestTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UpdateTableTest {
  private static final String INVALID =
      "ValidationException: One or more parameter values were invalid: ";

  private final TestTables tables = new TestTables();

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  private String update(String parameters) {
    return tables.call("UpdateTable", "{\"TableName\":\"abc\"," + parameters + "}");
  }

  private String rejection(String parameters) {
    return tables.rejection("UpdateTable", "{\"TableName\":\"abc\"," + parameters + "}");
  }

  private static String throughput(long reads, long writes) {
    return "\"ProvisionedThroughput\":{\"ReadCapacityUnits\":"
        + reads
        + ",\"WriteCapacityUnits\":"
        + writes
        + "}";
  }

  private String described() {
    return tables.call("DescribeTable", "{\"TableName\":\"abc\"}");
  }

  @Test
  void rejectsUpdateOfMissingTable() {
    assertThat(rejection("\"DeletionProtectionEnabled\":true"))
        .isEqualTo("ResourceNotFoundException: Requested resource not found: Table: abc not found");
  }

  @Test
  void billingModeAndThroughputChangeWhenTheTableIsActiveAgain() {
    tables.create("abc");
    tables.environment.wallMillis = 1_700_000_001_000L;
    assertThat(update("\"BillingMode\":\"PROVISIONED\"," + throughput(5, 6)))
        .startsWith("{\"TableDescription\":{")
        .contains("\"TableStatus\":\"UPDATING\"")
        .contains("\"ReadCapacityUnits\":0");
    tables.settle();
    assertThat(described())
        .contains("\"ReadCapacityUnits\":5,\"WriteCapacityUnits\":6")
        .contains("\"BillingModeSummary\":{\"BillingMode\":\"PROVISIONED\"");
    update(throughput(7, 5));
    tables.settle();
    assertThat(described())
        .contains(
            "\"LastIncreaseDateTime\":1700000001.000,\"LastDecreaseDateTime\":1700000001.000,"
                + "\"NumberOfDecreasesToday\":1,\"ReadCapacityUnits\":7,\"WriteCapacityUnits\":5");
    tables.environment.wallMillis = 1_700_086_401_000L;
    assertThat(described()).contains("\"NumberOfDecreasesToday\":0");
    update("\"BillingMode\":\"PAY_PER_REQUEST\"");
    tables.settle();
    assertThat(described())
        .contains("\"ReadCapacityUnits\":0")
        .contains("\"LastUpdateToPayPerRequestDateTime\":1700086401.000");
  }

  @Test
  void rejectsUnchangedThroughput() {
    tables.create("abc");
    update("\"BillingMode\":\"PROVISIONED\"," + throughput(5, 6));
    tables.settle();
    assertThat(rejection(throughput(5, 6)))
        .isEqualTo(
            "ValidationException: The provisioned throughput for the table will not change. The"
                + " requested value equals the current value. Current ReadCapacityUnits"
                + " provisioned for the table: 5. Requested ReadCapacityUnits: 5. Current"
                + " WriteCapacityUnits provisioned for the table: 6. Requested WriteCapacityUnits:"
                + " 6. Refer to the Amazon DynamoDB Developer Guide for current limits and how to"
                + " request higher limits.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":1} | One or more parameter values were invalid: Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST
          "BillingMode":"PAY_PER_REQUEST","ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":1} | One or more parameter values were invalid: ProvisionedThroughput cannot be specified when BillingMode is PAY_PER_REQUEST
          "BillingMode":"PROVISIONED" | One or more parameter values were invalid: ProvisionedThroughput must be specified when BillingMode is PROVISIONED
          "AttributeDefinitions":[] | At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates, MultiAccountReplicaReady, ReplicaTransitRoleArn, MultiRegionConsistency, DeletionProtectionEnabled, OnDemandThroughput, WarmThroughput or TableClass is required
          "GlobalSecondaryIndexUpdates":[] | At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates, MultiAccountReplicaReady, ReplicaTransitRoleArn, MultiRegionConsistency, DeletionProtectionEnabled, OnDemandThroughput, WarmThroughput or TableClass is required
          "OnDemandThroughput":{},"WarmThroughput":{} | At least one of ProvisionedThroughput, BillingMode, UpdateStreamEnabled, GlobalSecondaryIndexUpdates, SSESpecification, ReplicaUpdates, MultiAccountReplicaReady, ReplicaTransitRoleArn, MultiRegionConsistency, DeletionProtectionEnabled, OnDemandThroughput, WarmThroughput or TableClass is required
          "GlobalSecondaryIndexUpdates":[],"DeletionProtectionEnabled":true | One or more parameter values were invalid: List of GlobalSecondaryIndexUpdates is empty
          "OnDemandThroughput":{"MaxReadRequestUnits":0} | One or more parameter values were invalid: Requested MaxReadRequestUnits for OnDemandThroughput for table is outside of valid range
          "OnDemandThroughput":{"MaxWriteRequestUnits":-2} | One or more parameter values were invalid: Requested MaxWriteRequestUnits for OnDemandThroughput for table is outside of valid range
          "WarmThroughput":{"ReadUnitsPerSecond":1} | One or more parameter values were invalid: Requested ReadUnitsPerSecond for WarmThroughput for table is lower than current WarmThroughput, decreasing WarmThroughput is not supported
          "ReplicaUpdates":[{"Create":{"RegionName":"x"}}] | Region x is not paired
          "MultiRegionConsistency":"STRONG" | MultiRegionConsistency STRONG (multi-Region strong consistency) is not supported by this version of Evenkeel; one cluster across three sites gives the same guarantee, see docs/operate/distant-sites.md
          "GlobalTableWitnessUpdates":[{"Create":{"RegionName":"x"}}] | GlobalTableWitnessUpdates is not supported by this version of Evenkeel
          "DisassociationProtectionEnabled":true | DisassociationProtectionEnabled applies only to a replica of a global table
          "StreamSpecification":{"StreamEnabled":true} | One or more parameter values were invalid: If stream is being enabled then UpdateViewType is required
          "StreamSpecification":{"StreamEnabled":false,"StreamViewType":"KEYS_ONLY"} | One or more parameter values were invalid: If stream is being disabled, then UpdateViewType must not be specified
          "StreamSpecification":{"StreamEnabled":false} | Table has no stream to disable: TableName: abc
          "SSESpecification":{} | One or more parameter values were invalid: Table is already encrypted by default
          "SSESpecification":{"Enabled":true,"SSEType":"AES256"} | One or more parameter values were invalid: SSEType AES256 is not supported
          "SSESpecification":{"Enabled":false,"SSEType":"KMS"} | One or more parameter values were invalid: SSEType can not be specified if Enabled is false
          "SSESpecification":{"KMSMasterKeyId":""} | 1 validation error detected: Value '' at 'sSESpecification.kMSMasterKeyId' failed to satisfy constraint: Member must have length greater than or equal to 1
          "SSESpecification":{"KMSMasterKeyId":"alias/mine"} | KMSMasterKeyId in SSESpecification is not supported by this version of Evenkeel
          """)
  void updatesAreChecked(String parameters, String message) {
    tables.create("abc");
    assertThat(rejection(parameters)).isEqualTo("ValidationException: " + message);
    assertThat(tables.catalogue.named("abc").status()).isEqualTo(Table.Status.ACTIVE);
  }

  @Test
  void onDemandMaximumsChangeImmediatelyAndIndependently() {
    tables.create("abc");
    String shown = "\"OnDemandThroughput\":{\"MaxReadRequestUnits\":9,\"MaxWriteRequestUnits\":8}";
    assertThat(update(shown)).contains(shown).contains("\"TableStatus\":\"ACTIVE\"");
    assertThat(described()).contains(shown);
    update("\"OnDemandThroughput\":{\"MaxReadRequestUnits\":-1}");
    assertThat(described()).contains("\"OnDemandThroughput\":{\"MaxWriteRequestUnits\":8}");
    update("\"OnDemandThroughput\":{\"MaxWriteRequestUnits\":-1}");
    assertThat(described()).doesNotContain("OnDemandThroughput");
  }

  @Test
  void limitsOnDemandMaximumsToAccountQuota() {
    tables.create("abc");
    update("\"OnDemandThroughput\":{\"MaxReadRequestUnits\":40000}");
    assertThat(rejection("\"OnDemandThroughput\":{\"MaxWriteRequestUnits\":40001}"))
        .isEqualTo(
            "LimitExceededException: Subscriber limit exceeded: Requested MaxWriteRequestUnits for"
                + " OnDemandThroughput for table exceeds TableMaxWriteCapacityUnits of the account"
                + " in region local");
  }

  @Test
  void classProtectionAndEncryptionChangeImmediately() {
    tables.create("abc");
    assertThat(update("\"DeletionProtectionEnabled\":true"))
        .contains("\"TableStatus\":\"ACTIVE\"")
        .contains("\"DeletionProtectionEnabled\":true");
    assertThat(update("\"TableClass\":\"STANDARD\"")).doesNotContain("TableClassSummary");
    assertThat(update("\"TableClass\":\"STANDARD_INFREQUENT_ACCESS\""))
        .contains(
            "\"TableClassSummary\":{\"TableClass\":\"STANDARD_INFREQUENT_ACCESS\","
                + "\"LastUpdateDateTime\":1700000000.000}");
    assertThat(update("\"TableClass\":\"STANDARD\""))
        .contains("\"TableClassSummary\":{\"TableClass\":\"STANDARD\",");
    assertThat(update("\"SSESpecification\":{\"Enabled\":true}"))
        .containsPattern(
            "\"SSEDescription\":\\{\"Status\":\"ENABLED\",\"SSEType\":\"KMS\",\"KMSMasterKeyArn\":"
                + "\"arn:aws:kms:local:000000000000:key/[0-9a-f-]{36}\"}");
    assertThat(update("\"SSESpecification\":{\"Enabled\":false}"))
        .contains("\"SSEDescription\":{\"Status\":\"UPDATING\"");
    assertThat(tables.call("DescribeTable", "{\"TableName\":\"abc\"}"))
        .contains("TableArn")
        .doesNotContain("SSEDescription");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "SSESpecification":{"Enabled":true},"TableClass":"STANDARD" | Server-Side Encryption modification must be the only operation in the request
          "TableClass":"STANDARD","DeletionProtectionEnabled":true | TableClass modification must be the only operation in the request
          "DeletionProtectionEnabled":true,"BillingMode":"PAY_PER_REQUEST" | DeletionProtection modification must be the only operation in the request
          "DeletionProtectionEnabled":true,"WarmThroughput":{"ReadUnitsPerSecond":13000} | DeletionProtection modification must be the only operation in the request
          "WarmThroughput":{"ReadUnitsPerSecond":13000},"BillingMode":"PAY_PER_REQUEST" | WarmThroughput must be the only operation in the request
          "OnDemandThroughput":{"MaxReadRequestUnits":9},"WarmThroughput":{"ReadUnitsPerSecond":13000} | OnDemandThroughput can only be combined with BillingMode in an UpdateTable request
          "OnDemandThroughput":{"MaxReadRequestUnits":9},"StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"} | OnDemandThroughput can only be combined with BillingMode in an UpdateTable request
          "StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"},"ProvisionedThroughput":{"ReadCapacityUnits":2,"WriteCapacityUnits":2} | You cannot modify stream status while updating table IOPS
          "GlobalSecondaryIndexUpdates":[{"Delete":{"IndexName":"byG"}}],"ProvisionedThroughput":{"ReadCapacityUnits":2,"WriteCapacityUnits":2} | You cannot create or delete index while updating table IOPS
          "GlobalSecondaryIndexUpdates":[{"Delete":{"IndexName":"byG"}}],"StreamSpecification":{"StreamEnabled":true,"StreamViewType":"KEYS_ONLY"} | You cannot create or delete index while changing stream status
          "GlobalSecondaryIndexUpdates":[{"Delete":{"IndexName":"byG"}}],"WarmThroughput":{"ReadUnitsPerSecond":13000} | Create global secondary index cannot be specified when updating WarmThroughput
          """)
  void rejectsIncompatibleChanges(String parameters, String problem) {
    tables.create("abc");
    Table before = tables.catalogue.named("abc");
    assertThat(rejection(parameters)).isEqualTo(INVALID + problem);
    assertThat(tables.catalogue.named("abc")).isEqualTo(before);
  }

  @Test
  void billingModeCombinesWithMaximumsOrStream() {
    tables.create("abc");
    assertThat(
            update(
                "\"BillingMode\":\"PAY_PER_REQUEST\",\"OnDemandThroughput\":"
                    + "{\"MaxReadRequestUnits\":9}"))
        .contains("\"MaxReadRequestUnits\":9");
    update(
        "\"BillingMode\":\"PAY_PER_REQUEST\",\"WarmThroughput\":{},\"StreamSpecification\":"
            + "{\"StreamEnabled\":true,\"StreamViewType\":\"KEYS_ONLY\"}");
    assertThat(described()).contains("\"StreamViewType\":\"KEYS_ONLY\"");
  }
}
