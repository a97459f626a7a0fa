package dev.evenkeel.suite;

import static dev.evenkeel.tools.client.DynamoClient.ADMIN;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What an operator waits for, on a large table of a secure cluster. Each procedure can be repeated
/// after an interruption.
final class Procedures {
  private static final String TABLE = "large";
  private static final String COPY = "copy";
  private static final String NAMED = Tables.named(TABLE);
  private static final Action NOTHING = () -> {};

  private final SecureCluster cluster;
  private final LargeItems items;
  private final SignedClient client;

  /// Remembers the results that later procedures need.
  private final SavedResults saved;

  interface Action {
    void run() throws IOException, BenchFailure;
  }

  /// Only `work` is timed.
  record Procedure(Action preparation, Action work, Action check) {}

  Procedures(SecureCluster cluster, int megabytes, SavedResults saved) throws IOException {
    this.cluster = cluster;
    this.items = new LargeItems(cluster, megabytes);
    this.client = cluster.client(1, Duration.ofMinutes(2));
    this.saved = saved;
  }

  Procedure named(String name) throws BenchFailure {
    return switch (name) {
      case "load" -> new Procedure(this::createTables, () -> items.write(TABLE), NOTHING);
      case "restart" -> new Procedure(cluster::close, cluster::startAll, () -> items.verify(TABLE));
      case "backup" -> new Procedure(this::settle, this::backUp, NOTHING);
      case "replace" -> new Procedure(this::loseNode, cluster::startAll, NOTHING);
      case "restore" ->
          copy(() ->
              client.send(
                  "RestoreTableFromBackup",
                  Text.of(
                      "{'TargetTableName':'%s','BackupArn':'%s'}", COPY, saved.get("backup ARN"))));
      case "backfill" ->
          new Procedure(this::settle, this::backfill, () -> items.verifyIndex(TABLE, "index"));
      case "point-in-time" ->
          copy(() ->
              client.send(
                  "RestoreTableToPointInTime",
                  Text.of(
                      "{'SourceTableName':'%s','TargetTableName':'%s','UseLatestRestorableTime':true}",
                      TABLE, COPY)));
      case "scrub" -> new Procedure(this::settle, this::scrub, NOTHING);
      case "export" -> new Procedure(this::settle, this::export, NOTHING);
      case "import" ->
          copy(() ->
              client.call(
                  "ImportTable", Transfers.importRequest(saved.get("export description"), COPY)));
      case "recover" -> new Procedure(() -> eraseFrom(2), this::recover, () -> items.verify(TABLE));
      case "restore-region" ->
          new Procedure(() -> eraseFrom(1), this::restoreRegion, () -> items.verify(TABLE));
      default -> throw new BenchFailure("unknown row '%s'", name);
    };
  }

  private Procedure copy(Action request) {
    return new Procedure(
        this::settle,
        () -> {
          request.run();
          awaitActive(COPY);
        },
        () -> items.verify(COPY));
  }

  private void createTables() throws IOException, BenchFailure {
    cluster.startAll();
    for (String table : List.of(TABLE, Testbed.QUIET)) {
      delete(table);
      client.call("CreateTable", Requests.table(table, false));
      awaitActive(table);
    }
    client.send(
        "UpdateContinuousBackups",
        "{'TableName':'large','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    Path regions = cluster.archive().resolve("regions");
    Tables.awaitLong("the archive", () -> Files.isDirectory(regions));
    try (Stream<Path> all = Files.list(regions)) {
      saved.put("region", all.findFirst().orElseThrow().getFileName().toString());
    }
  }

  /// Removes what other procedures have left, and waits for the work that they have caused.
  void settle() throws IOException, BenchFailure {
    cluster.startAll();
    delete(COPY);
    if (client.call("DescribeTable", NAMED).contains("IndexStatus")) {
      client.send(
          "UpdateTable",
          "{'TableName':'large','GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'index'}}]}");
      client.await("DescribeTable", NAMED, text -> !text.contains("IndexStatus"));
    }
    client.await(ADMIN + "ListJobs", "{}", text -> !text.contains("\"running\""));
    cluster.awaitIdle();
    cluster.syncDisk();
  }

  private void delete(String table) throws IOException, BenchFailure {
    Predicate<String> isGone = text -> !text.contains('"' + table + '"');
    if (!isGone.test(client.call("ListTables", "{}"))) {
      client.call("DeleteTable", Tables.named(table));
      client.await("ListTables", "{}", isGone);
      // The nodes decide to reclaim the space within this time.
      Traffic.pause(Duration.ofSeconds(20));
    }
  }

  private void awaitActive(String table) throws IOException, BenchFailure {
    client.await(
        "DescribeTable", Tables.named(table), text -> text.contains("\"TableStatus\":\"ACTIVE\""));
  }

  private void backUp() throws IOException, BenchFailure {
    String arn =
        Transfers.member(
            client.send("CreateBackup", "{'TableName':'large','BackupName':'bench'}"), "BackupArn");
    client.await(
        "DescribeBackup", "{'BackupArn':'" + arn + "'}", text -> text.contains("AVAILABLE"));
    saved.put("backup ARN", arn);
  }

  /// Waits for the new leaders, so that the failover does not count towards the latency of the
  /// rebuild.
  private void loseNode() throws IOException, BenchFailure {
    settle();
    cluster.erase(3);
    cluster.syncDisk();
    Traffic.pause(Duration.ofSeconds(3));
  }

  private void backfill() throws IOException, BenchFailure {
    client.send(
        "UpdateTable",
"""
{'TableName':'large','AttributeDefinitions':[{'AttributeName':'g','AttributeType':'N'}],
 'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'index','Projection':{'ProjectionType':'KEYS_ONLY'},
  'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}]}}]}
""");
    client.await("DescribeTable", NAMED, text -> text.contains("\"IndexStatus\":\"ACTIVE\""));
  }

  private void scrub() throws IOException, BenchFailure {
    client.call(ADMIN + "StartScrub", NAMED);
    client.await(ADMIN + "DescribeScrub", "{}", ScrubCost.ENDED.asPredicate());
    String status = client.call(ADMIN + "DescribeScrub", "{}");
    if (!status.contains("\"findings\":[]")) {
      throw new BenchFailure("scrub found a difference: %s", status);
    }
  }

  private void export() throws IOException, BenchFailure {
    String started =
        client.send(
            "ExportTableToPointInTime",
            "{'TableArn':'arn:aws:dynamodb:local:000000000000:table/large','S3Bucket':'bench'}");
    String request = "{'ExportArn':'" + Transfers.member(started, "ExportArn") + "'}";
    client.await("DescribeExport", request, text -> !text.contains("IN_PROGRESS"));
    saved.put("export description", client.send("DescribeExport", request));
  }

  private void eraseFrom(int first) throws IOException {
    cluster.close();
    for (int node = first; node <= 3; node++) {
      cluster.erase(node);
    }
  }

  private void recover() throws IOException, BenchFailure {
    String plan = cluster.run(1, "recover");
    cluster.run(1, "recover", "--confirm", plan.replaceFirst("(?s).*--confirm (\\w+).*", "$1"));
    cluster.launch(1, "start");
    awaitTable();
  }

  private void restoreRegion() throws IOException, BenchFailure {
    cluster.launch(1, "restore", "region", "--region-id=" + saved.get("region"));
    cluster.launch(2, "start");
    cluster.launch(3, "start");
    awaitTable();
  }

  private void awaitTable() throws IOException, BenchFailure {
    Tables.awaitLong(
        "the table",
        () -> {
          cluster.requireRunning();
          return cluster.responds(1, "ListTables", TABLE);
        });
    awaitActive(TABLE);
  }
}
