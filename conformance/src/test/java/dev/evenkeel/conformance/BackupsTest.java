package dev.evenkeel.conformance;

import static dev.evenkeel.conformance.Values.item;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BackupDescription;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;

/// Tests creating and restoring a backup through the SDK.
class BackupsTest {
  private final DynamoDbClient ddb = Clients.SYNC;

  @Test
  void restoresTableUnderAnotherName() {
    String restored = TestTable.freshName();
    try (TestTable table = TestTable.simple()) {
      table.put(item("p", "a", "v", 1));
      String arn =
          ddb.createBackup(r -> r.tableName(table.name()).backupName("first"))
              .backupDetails()
              .backupArn();
      Await.value(
          () -> describe(arn).backupDetails().backupStatus(), BackupStatus.AVAILABLE::equals);
      table.put(item("p", "b", "v", 1));
      assertThat(describe(arn).sourceTableDetails().itemCount()).isEqualTo(1);
      ddb.restoreTableFromBackup(r -> r.backupArn(arn).targetTableName(restored));
      ddb.waiter().waitUntilTableExists(r -> r.tableName(restored));
      assertThat(ddb.scan(r -> r.tableName(restored)).items())
          .containsExactly(item("p", "a", "v", 1));
      ddb.deleteBackup(r -> r.backupArn(arn));
    } finally {
      ddb.deleteTable(r -> r.tableName(restored));
    }
  }

  private BackupDescription describe(String arn) {
    return ddb.describeBackup(r -> r.backupArn(arn)).backupDescription();
  }
}
