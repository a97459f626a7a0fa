package dev.evenkeel.suite;

import dev.evenkeel.suite.Workpiece.Subject;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.List;

/// The background jobs of the [Survey], from their request until the client sees their end. The
/// floor of each is writing its items with BatchWriteItem.
final class SurveyedJobs {
  private static final int CONNECTIONS = 16;

  private final int items;

  /// Creates what a job needs besides its table, and returns the job.
  private interface Job {
    Workpiece.Trial prepare(Subject subject, String source, Transfers transfers)
        throws IOException, BenchFailure;
  }

  private SurveyedJobs(int items) {
    this.items = items;
  }

  static List<Workpiece> all(Plan plan) {
    SurveyedJobs jobs = new SurveyedJobs((int) plan.manyItems() / 20);
    return List.of(
        jobs.of(
            "CreateBackup",
            (subject, source, _) -> () -> Workpiece.millis(() -> backUp(subject.server(), source))),
        jobs.of(
            "RestoreTableFromBackup",
            (subject, source, _) -> {
              String backup = backUp(subject.server(), source);
              return creating(
                  subject.server(),
                  "restored",
                  () -> Backups.restore(subject.server(), backup, "restored"));
            }),
        jobs.of(
            "RestoreTableToPointInTime",
            (subject, source, _) ->
                creating(
                    subject.server(), "restored", () -> restoreLatest(subject.server(), source))),
        jobs.of(
            "ExportTableToPointInTime",
            (_, source, transfers) -> () -> Workpiece.millis(() -> transfers.export(source))),
        jobs.of(
            "ImportTable",
            (subject, source, transfers) -> {
              String export = transfers.export(source);
              return creating(
                  subject.server(), Transfers.IMPORTED, () -> transfers.importTable(export));
            }),
        jobs.of(
            "scrub",
            (subject, source, _) ->
                () -> Workpiece.millis(() -> SurveyedCommands.run(subject, "scrub $", source))),
        jobs.of(
            "backfill of an index",
            (subject, source, _) -> () -> backfill(subject.server(), source)));
  }

  private Workpiece of(String name, Job job) {
    return new Workpiece(
        Text.of("%s of %,d items of 1 KB", name, items),
        (subject, _, scale) -> {
          String source = "source" + scale;
          Transfers transfers = new Transfers(subject.server(), (long) items * scale);
          if (!subject.server().call("ListTables", "{}").contains('"' + source + '"')) {
            fill(subject.server(), source, items * scale);
            transfers.enableRecovery(source);
            Tables.awaitIdle(subject.server());
          }
          return job.prepare(subject, source, transfers);
        },
        "BatchWriteItem",
        (subject, table, scale) ->
            creating(subject.server(), table, () -> fill(subject.server(), table, items * scale)));
  }

  private static Workpiece.Trial creating(Server server, String table, Workpiece.Step step) {
    return () -> {
      double millis = Workpiece.millis(step);
      Tables.delete(server, table);
      return millis;
    };
  }

  private static void fill(Server server, String table, int count)
      throws IOException, BenchFailure {
    server.call("CreateTable", Requests.table(table, false));
    Tables.awaitActive(server, table);
    Tables.write(
        _ -> server.port(), CONNECTIONS, table, count, i -> Requests.putRequest(Requests.item(i)));
  }

  private static String backUp(Server server, String table) throws IOException, BenchFailure {
    String backup = Backups.create(server, table);
    Backups.awaitAvailable(server, backup);
    return backup;
  }

  private static void restoreLatest(Server server, String source) throws IOException, BenchFailure {
    server.call(
        "RestoreTableToPointInTime",
        Text.of(
            "{\"SourceTableName\":\"%s\",\"TargetTableName\":\"restored\",\"UseLatestRestorableTime\":true}",
            source));
    Tables.awaitActive(server, "restored");
  }

  private static double backfill(Server server, String table) throws IOException, BenchFailure {
    double millis =
        Workpiece.millis(() -> {
          server.call("UpdateTable", Indexes.addition(table));
          Tables.await(server, "DescribeTable", Tables.named(table), "\"IndexStatus\":\"ACTIVE\"");
        });
    server.call(
        "UpdateTable",
        Text.of(
            "{\"TableName\":\"%s\",\"GlobalSecondaryIndexUpdates\":[{\"Delete\":{\"IndexName\":\"index\"}}]}",
            table));
    Tables.awaitSlowly(
        server, "DescribeTable", Tables.named(table), text -> !text.contains("IndexName"));
    Tables.awaitIdle(server);
    return millis;
  }
}
