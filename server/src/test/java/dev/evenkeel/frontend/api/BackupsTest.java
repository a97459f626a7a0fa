package dev.evenkeel.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.NewTable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests on-demand backups, point-in-time recovery and restores.
@Tag("extended")
class BackupsTest {
  private static final Pattern ARN = Pattern.compile("'BackupArn':'([^']+)'");
  private static final Pattern LATEST = Pattern.compile("'LatestRestorableDateTime':([0-9.E]+)");
  private static final int ITEMS = 300;

  @RegisterExtension private final TestDatabase db = new TestDatabase();

  private String createBackup(String table, String name) {
    String response =
        db.ok("CreateBackup", "{'TableName':'" + table + "','BackupName':'" + name + "'}");
    assertThat(response).contains("'BackupStatus':'CREATING'", "'BackupType':'USER'");
    Matcher arn = ARN.matcher(response);
    assertThat(arn.find()).isTrue();
    db.awaitBackup(arn.group(1));
    return arn.group(1);
  }

  private void restore(String arn, String table, String more) {
    db.ok(
        "RestoreTableFromBackup",
        "{'BackupArn':'" + arn + "','TargetTableName':'" + table + "'" + more + "}");
    db.awaitActive(table);
  }

  private void fill() {
    db.create("Tab", "h:S r:N", "byN n:N ALL");
    for (int i = 0; i < ITEMS; i++) {
      db.ok(
          "PutItem",
          "'Item':{'h':{'S':'"
              + i % 7
              + "'},'r':{'N':'"
              + i
              + "'},'n':{'N':'"
              + -i
              + "'},'v':{'S':'"
              + "x".repeat(i)
              + "'}}");
    }
  }

  @Test
  void restoresTableAsOfBackupTime() {
    fill();
    String before = db.ok("Scan", "'ConsistentRead':true");
    String arn = createBackup("Tab", "first");
    db.ok("DeleteItem", "'Key':{'h':{'S':'1'},'r':{'N':'1'}}");
    db.ok("PutItem", "'Item':{'h':{'S':'new'},'r':{'N':'1'}}");
    restore(arn, "Copy", "");
    assertThat(db.ok("Scan", "{'TableName':'Copy','ConsistentRead':true}")).isEqualTo(before);
    assertThat(
            db.ok(
                "Query",
                "{'TableName':'Copy','IndexName':'byN','KeyConditionExpression':'h = :h',"
                    + "'ExpressionAttributeValues':{':h':{'S':'1'}},'Select':'COUNT'}"))
        .contains("'Count':43");
    assertThat(db.ok("DescribeTable", "{'TableName':'Copy'}")).doesNotContain("RestoreSummary");
  }

  @Test
  void backupOutlivesTableAndIsListedUntilDeleted() {
    db.create("Tab", "h:S");
    db.ok("PutItem", "'Item':{'h':{'S':'a'}}");
    String first = createBackup("Tab", "first");
    String second = createBackup("Tab", "second");
    db.ok("DeleteTable", "{'TableName':'Tab'}");
    assertThat(db.ok("DescribeBackup", "{'BackupArn':'" + first + "'}"))
        .contains("'BackupStatus':'AVAILABLE'", "'ItemCount':1", "'TableName':'Tab'");
    String page = db.ok("ListBackups", "{'Limit':1}");
    assertThat(page).contains("first", "'LastEvaluatedBackupArn':'" + first + "'");
    assertThat(db.ok("ListBackups", "{'Limit':1,'ExclusiveStartBackupArn':'" + first + "'}"))
        .contains("second")
        .doesNotContain("LastEvaluatedBackupArn");
    restore(first, "Tab", "");
    assertThat(db.ok("Scan", "{'TableName':'Tab'}")).contains("'Count':1");
    assertThat(db.ok("DeleteBackup", "{'BackupArn':'" + first + "'}"))
        .contains("'BackupStatus':'DELETED'");
    assertThat(db.rejection("DescribeBackup", "{'BackupArn':'" + first + "'}"))
        .isEqualTo("BackupNotFoundException: Backup not found: " + first);
    assertThat(db.ok("ListBackups", "{}")).contains(second).doesNotContain(first);
  }

  @Test
  void globalIndexesAreBackfilledBeforeTableIsActive() {
    db.ok("CreateTable", NewTable.of("Tab", "h:S").global("byG", "g:S", "ALL").json());
    for (int i = 0; i < ITEMS; i++) {
      db.ok("PutItem", "'Item':{'h':{'S':'" + i + "'},'g':{'S':'" + i % 3 + "'}}");
    }
    restore(createBackup("Tab", "first"), "Copy", "");
    assertThat(
            db.ok(
                "Query",
                "{'TableName':'Copy','IndexName':'byG','KeyConditionExpression':'g = :g',"
                    + "'ExpressionAttributeValues':{':g':{'S':'2'}},'Select':'COUNT'}"))
        .contains("'Count':100");
    restore(createBackup("Tab", "again"), "Without", ",'GlobalSecondaryIndexOverride':[]");
    assertThat(db.ok("DescribeTable", "{'TableName':'Without'}")).doesNotContain("byG");
  }

  @Test
  void rejectsInvalidBackupAndRestoreRequests() {
    db.create("Tab", "h:S");
    String arn = createBackup("Tab", "first");
    assertThat(
            db.rejection(
                "RestoreTableFromBackup", "{'BackupArn':'" + arn + "','TargetTableName':'Tab'}"))
        .isEqualTo("TableAlreadyExistsException: Table already exists: Tab");
    assertThat(db.rejection("CreateBackup", "{'TableName':'Missing','BackupName':'first'}"))
        .isEqualTo("TableNotFoundException: Table not found: Missing");
  }

  private String recovery(boolean isOn) {
    return db.ok(
        "UpdateContinuousBackups",
        "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':" + isOn + "}");
  }

  private void restoreTo(String table, String time) {
    db.ok(
        "RestoreTableToPointInTime",
        "{'SourceTableName':'Tab','TargetTableName':'" + table + "'," + time + "}");
    db.awaitActive(table);
  }

  @Test
  void restoresTableToPointInTime() {
    fill();
    assertThat(recovery(true)).contains("'PointInTimeRecoveryStatus':'ENABLED'");

    String before = db.ok("Scan", "'ConsistentRead':true");
    Matcher latest = LATEST.matcher(db.ok("DescribeContinuousBackups", ""));
    assertThat(latest.find()).isTrue();
    db.ok("DeleteItem", "'Key':{'h':{'S':'1'},'r':{'N':'1'}}");
    db.ok("PutItem", "'Item':{'h':{'S':'new'},'r':{'N':'1'}}");
    restoreTo("Copy", "'RestoreDateTime':" + latest.group(1));
    assertThat(db.ok("Scan", "{'TableName':'Copy','ConsistentRead':true}")).isEqualTo(before);
    restoreTo("Last", "'UseLatestRestorableTime':true");
    assertThat(db.ok("Scan", "{'TableName':'Last','ConsistentRead':true}"))
        .isEqualTo(db.ok("Scan", "'ConsistentRead':true"));
  }

  @Test
  void deletingTableWithPitrLeavesSystemBackup() {
    fill();
    recovery(true);
    String before = db.ok("Scan", "'ConsistentRead':true");
    db.ok("DeleteTable", "");
    db.awaitResponse("ListTables", "{}", "{'TableNames':[]}");
    assertThat(db.ok("ListBackups", "{}")).doesNotContain("Deleted");
    String all = db.ok("ListBackups", "{'BackupType':'SYSTEM'}");
    Matcher arn = ARN.matcher(all);
    assertThat(arn.find()).isTrue();
    assertThat(all).contains("Tab$DeletedTableBackup", "BackupExpiryDateTime");
    restore(arn.group(1), "Tab", "");
    assertThat(db.ok("Scan", "'ConsistentRead':true")).isEqualTo(before);
  }

  /// The transaction ledger is created shortly after startup.
  @Test
  void restoresTableRightAfterStartup() {
    db.create("Tab", "h:S");
    recovery(true);
    db.ok("PutItem", "'Item':{'h':{'S':'a'}}");

    restoreTo("Copy", "'UseLatestRestorableTime':true");

    assertThat(db.ok("Scan", "{'TableName':'Copy'}")).contains("'Count':1");
  }
}
