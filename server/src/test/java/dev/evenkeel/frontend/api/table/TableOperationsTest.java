package dev.evenkeel.frontend.api.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.TestTables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TableOperationsTest {
  private static final String ARN = "arn:aws:dynamodb:local:000000000000:table/abc";

  private final TestTables tables = new TestTables();

  @AfterEach
  void end() {
    tables.environment.close();
    assertThat(tables.faults).isEmpty();
  }

  private String update(String parameters) {
    return tables.call("UpdateTable", "{\"TableName\":\"abc\"," + parameters + "}");
  }

  private String described() {
    return tables.call("DescribeTable", "{\"TableName\":\"abc\"}");
  }

  @Test
  void tableIsDescribedByNameAndArn() {
    tables.create("abc");
    assertThat(described()).startsWith("{\"Table\":{").contains("\"TableStatus\":\"ACTIVE\"");
    assertThat(tables.call("DescribeTable", "{\"TableName\":\"" + ARN + "\"}"))
        .isEqualTo(described());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          arn:aws:dynamodb:eu-west-3:000000000000:table/abc       | ValidationException: 1 validation error detected: Invalid AWS region in 'arn:aws:dynamodb:eu-west-3:000000000000:table/abc'
          arn:aws:dynamodb:local:123456789012:table/abc           | AccessDeniedException: Access is denied
          arn:aws:dynamodb:local:000000000000:chair/abc           | ValidationException: 1 validation error detected: Invalid resource type in 'arn:aws:dynamodb:local:000000000000:chair/abc'
          """)
  void rejectsForeignOrNonTableArn(String arn, String rejection) {
    tables.create("abc");
    for (String operation :
        new String[] {"DescribeTable", "DeleteTable", "DescribeContinuousBackups"}) {
      assertThat(tables.rejection(operation, "{\"TableName\":\"" + arn + "\"}"))
          .isEqualTo(rejection);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DescribeTable", "DeleteTable", "DescribeTimeToLive"})
  void errorNamesMissingTable(String operation) {
    assertThat(tables.rejection(operation, "{\"TableName\":\"abc\"}"))
        .isEqualTo("ResourceNotFoundException: Requested resource not found: Table: abc not found");
    assertThat(tables.rejection(operation, "{\"TableName\":\"" + ARN + "\"}"))
        .isEqualTo("ResourceNotFoundException: Requested resource not found: Table: abc not found");
  }

  @Test
  void protectedTableIsNotDeleted() {
    tables.create("abc");
    update("\"DeletionProtectionEnabled\":true");
    tables.settle();
    assertThat(tables.rejection("DeleteTable", "{\"TableName\":\"abc\"}"))
        .isEqualTo(
            "ValidationException: Resource cannot be deleted as it is currently protected against"
                + " deletion. Disable deletion protection first.");
    update("\"DeletionProtectionEnabled\":false");
    tables.settle();
    assertThat(
            tables
                .call("DeleteTable", "{\"TableName\":\"" + ARN + "\"}")
                .replaceFirst("\"TableId\":\"[0-9a-f-]{36}\"", "\"TableId\":\"?\""))
        .isEqualTo(
            "{\"TableDescription\":{\"TableName\":\"abc\",\"TableStatus\":\"DELETING\","
                + "\"ProvisionedThroughput\":{\"NumberOfDecreasesToday\":0,\"ReadCapacityUnits\":0,"
                + "\"WriteCapacityUnits\":0},\"BillingModeSummary\":{\"BillingMode\":"
                + "\"PAY_PER_REQUEST\",\"LastUpdateToPayPerRequestDateTime\":1700000000.000},\"TableThroughputModeSummary\":{\"TableThroughputMode\":\"PAY_PER_REQUEST\",\"LastUpdateToPayPerRequestDateTime\":1700000000.000},\"TableSizeBytes\":4000,\"ItemCount\":3,\"TableArn\":\""
                + ARN
                + "\",\"TableId\":\"?\",\"DeletionProtectionEnabled\":false}}");
    tables.settle();
    assertThat(tables.call("ListTables", "{}")).isEqualTo("{\"TableNames\":[]}");
  }

  @ParameterizedTest
  @CsvSource({"CREATING,created", "UPDATING,updated", "DELETING,deleted"})
  void tableInTransitionIsNotChanged(Table.Status status, String word) {
    tables.create("abc");
    tables.catalogue.change("abc", table -> table.with(status));
    String expected =
        "ResourceInUseException: Attempt to change a resource which is still in use: Table is being "
            + word
            + ": abc";
    assertThat(tables.rejection("DeleteTable", "{\"TableName\":\"abc\"}")).isEqualTo(expected);
    assertThat(
            tables.rejection(
                "UpdateTable", "{\"TableName\":\"abc\",\"DeletionProtectionEnabled\":true}"))
        .isEqualTo(expected);
  }

  @Test
  void tablesAreListedInPages() {
    for (String name : new String[] {"ccc", "aaa", "bbb"}) {
      tables.create(name);
    }
    assertThat(tables.call("ListTables", "")).startsWith("!SerializationException");
    assertThat(tables.call("ListTables", "{\"Limit\":2}"))
        .isEqualTo("{\"TableNames\":[\"aaa\",\"bbb\"],\"LastEvaluatedTableName\":\"bbb\"}");
    assertThat(tables.call("ListTables", "{\"ExclusiveStartTableName\":\"bbb\"}"))
        .isEqualTo("{\"TableNames\":[\"ccc\"]}");
    assertThat(tables.call("ListTables", "{\"Limit\":3}"))
        .isEqualTo("{\"TableNames\":[\"aaa\",\"bbb\",\"ccc\"]}");
    assertThat(tables.rejection("ListTables", "{\"Limit\":101}"))
        .contains("Value '101' at 'limit'");
  }

  @Test
  void limitsAndEndpointsAreDescribed() {
    assertThat(tables.call("DescribeLimits", "{}"))
        .isEqualTo(
            "{\"AccountMaxReadCapacityUnits\":80000,\"AccountMaxWriteCapacityUnits\":80000,"
                + "\"TableMaxReadCapacityUnits\":40000,\"TableMaxWriteCapacityUnits\":40000}");
    assertThat(tables.call("DescribeEndpoints", "{}"))
        .isEqualTo(
            "{\"Endpoints\":[{\"Address\":\"127.0.0.1:8000\",\"CachePeriodInMinutes\":1440}]}");
  }

  @Test
  void ttlAndPitrAreDisabledByDefault() {
    tables.create("abc");
    assertThat(tables.call("DescribeTimeToLive", "{\"TableName\":\"abc\"}"))
        .isEqualTo("{\"TimeToLiveDescription\":{\"TimeToLiveStatus\":\"DISABLED\"}}");
    assertThat(tables.call("DescribeContinuousBackups", "{\"TableName\":\"abc\"}"))
        .isEqualTo(
            "{\"ContinuousBackupsDescription\":{\"ContinuousBackupsStatus\":\"ENABLED\","
                + "\"PointInTimeRecoveryDescription\":{\"PointInTimeRecoveryStatus\":"
                + "\"DISABLED\"}}}");
    assertThat(tables.rejection("DescribeContinuousBackups", "{\"TableName\":\"abd\"}"))
        .isEqualTo("TableNotFoundException: Table not found: abd");
  }

  @Test
  void pitrRequiresArchive() {
    tables.create("abc");
    String update =
        "{\"TableName\":\"abc\",\"PointInTimeRecoverySpecification\":"
            + "{\"PointInTimeRecoveryEnabled\":%s,\"RecoveryPeriodInDays\":%s}}";
    assertThat(tables.call("UpdateContinuousBackups", update.formatted(false, null)))
        .isEqualTo(tables.call("DescribeContinuousBackups", "{\"TableName\":\"abc\"}"));
    assertThat(tables.rejection("UpdateContinuousBackups", update.formatted(true, 1)))
        .isEqualTo(
            "ContinuousBackupsUnavailableException: This region has no archive for backups: start its"
                + " nodes with --archive");
    assertThat(tables.rejection("UpdateContinuousBackups", update.formatted(true, 36)))
        .startsWith("ValidationException: 1 validation error detected: Value '36' at ");
  }

  @Test
  void insightsAreDisabledByDefault() {
    tables.create("abc");
    assertThat(tables.call("DescribeContributorInsights", "{\"TableName\":\"abc\"}"))
        .isEqualTo("{\"TableName\":\"abc\",\"ContributorInsightsStatus\":\"DISABLED\"}");
    assertThat(
            tables.rejection(
                "DescribeContributorInsights", "{\"TableName\":\"abc\",\"IndexName\":\"nope\"}"))
        .isEqualTo(
            "ResourceNotFoundException: Requested resource not found: Index: nope not found for"
                + " table: abc");
  }
}
