package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the index overrides of a restore request.
class RestoredIndexesTest {
  private static final String INVALID =
      "ValidationException: One or more parameter values were invalid: ";

  @RegisterExtension private final TestDatabase db = new TestDatabase();

  private String arn = "";

  private static String units(int each) {
    return "," + NewTable.throughput(each, each);
  }

  /// Returns a global index definition. All global indexes in this test have the same keys.
  private static String global(String name, String more) {
    return "{'IndexName':'%s','Projection':{'ProjectionType':'ALL'},".formatted(name)
        + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]"
        + more
        + "}";
  }

  private static String local(String name) {
    return "{'IndexName':'%s','Projection':{'ProjectionType':'ALL'},".formatted(name)
        + "'KeySchema':[{'AttributeName':'h','KeyType':'HASH'},"
        + "{'AttributeName':'g','KeyType':'RANGE'}]}";
  }

  private static String globals(String... indexes) {
    return ",'GlobalSecondaryIndexOverride':[" + String.join(",", indexes) + "]";
  }

  private static String locals(String... indexes) {
    return ",'LocalSecondaryIndexOverride':[" + String.join(",", indexes) + "]";
  }

  @BeforeEach
  void backUp() {
    db.ok(
        "CreateTable",
        NewTable.of("Tab", "h:S r:S")
            .provisioned(5, 5)
            .local("near", "g:S", "ALL")
            .global("first", "g:S", "ALL", NewTable.throughput(11, 11))
            .global("second", "g:S", "ALL", NewTable.throughput(22, 22))
            .json());
    db.awaitActive("Tab");
    arn =
        db.ok("CreateBackup", "'BackupName':'backup'")
            .replaceAll(".*'BackupArn':'([^']+)'.*", "$1");
    db.awaitBackup(arn);
  }

  private String request(String overrides) {
    return "{'BackupArn':'" + arn + "','TargetTableName':'Copy'" + overrides + "}";
  }

  private String restored(String overrides) {
    db.ok("RestoreTableFromBackup", request(overrides));
    db.awaitActive("Copy");
    return db.ok("DescribeTable", "{'TableName':'Copy'}");
  }

  private String rejection(String overrides) {
    return db.rejection("RestoreTableFromBackup", request(overrides));
  }

  @Test
  void overrideSetsProvisionedThroughput() {
    assertThat(restored(globals(global("renamed", units(33)))))
        .contains("'IndexName':'renamed'", "'ReadCapacityUnits':33", "'IndexName':'near'")
        .doesNotContain("'ReadCapacityUnits':11", "'ReadCapacityUnits':22");
  }

  @Test
  void overrideSetsOnDemandMaximum() {
    assertThat(
            restored(
                ",'BillingModeOverride':'PAY_PER_REQUEST'"
                    + globals(global("first", ",'OnDemandThroughput':{'MaxReadRequestUnits':44}"))))
        .contains("'MaxReadRequestUnits':44");
  }

  @Test
  void inheritsThroughputFromIndexWithSameName() {
    assertThat(restored(globals(global("second", ""))))
        .contains("'ReadCapacityUnits':22")
        .doesNotContain("'ReadCapacityUnits':11");
  }

  @Test
  void throughputMustMatchBillingMode() {
    assertThat(
            rejection(
                ",'BillingModeOverride':'PAY_PER_REQUEST'" + globals(global("first", units(1)))))
        .isEqualTo(
            INVALID
                + "ProvisionedThroughput should not be specified for index: first when BillingMode"
                + " is PAY_PER_REQUEST");
  }

  @Test
  void rejectsDuplicateIndexNames() {
    assertThat(rejection(globals(global("same", ""), global("same", ""))))
        .isEqualTo(INVALID + "Duplicate index name: same");
    assertThat(rejection(globals(global("near", "")))).endsWith("Duplicate index name: near");
    assertThat(rejection(locals(local("first")))).endsWith("Duplicate index name: first");
  }

  @Test
  void rejectsIndexesMissingFromSource() {
    assertThat(rejection(locals(local("near"), local("again"))))
        .startsWith(INVALID + "Index again does not match a secondary index");
    assertThat(rejection(globals(global("first", "").replace("HASH", "RANGE"))))
        .startsWith(INVALID + "Index first does not match a secondary index");
  }

  @Test
  void warmThroughputIsNotRestored() {
    String warm = "'WarmThroughput':{'ReadUnitsPerSecond':13000,'WriteUnitsPerSecond':5000}";
    assertThat(rejection(globals(global("first", "," + warm)))).contains("WarmThroughput cannot");
    for (String update :
        List.of(
            "'BillingMode':'PAY_PER_REQUEST'",
            warm,
            "'GlobalSecondaryIndexUpdates':[{'Update':{'IndexName':'first'," + warm + "}}]")) {
      db.ok("UpdateTable", update);
      db.awaitActive("Tab");
    }
    arn =
        db.ok("CreateBackup", "'BackupName':'warm'").replaceAll(".*'BackupArn':'([^']+)'.*", "$1");
    db.awaitBackup(arn);
    assertThat(restored(""))
        .contains("'ReadUnitsPerSecond':12000,'WriteUnitsPerSecond':4000")
        .doesNotContain("PerSecond':13000");
  }
}
