package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kinds of background work in a cluster, as an operator starts them. Each method returns when
/// its work has ended.
final class Disturbances {
  private static final String ADMIN = "EvenkeelAdmin_1.";

  /// The first partition, and its replica in zone a, which has nodes 1 and 4.
  private static final Pattern REPLICA =
      Pattern.compile("\"partition\":\"(\\d+)\".*?\"node\":([14]),\"zone\"");

  private final Testbed bed;
  private final Server router;
  private final String table;
  private final Transfers transfers;

  /// The description of the latest export.
  private String export = "";

  Disturbances(Testbed bed) {
    this.bed = bed;
    this.router = bed.server();
    this.transfers = new Transfers(router, Testbed.ITEMS);
    this.table = Tables.named(Testbed.QUIET);
  }

  void flushRoutes() throws IOException, BenchFailure {
    router.call(ADMIN + "ForgetRoutes", "{}");
  }

  void split() throws IOException, BenchFailure {
    router.call(ADMIN + "SplitPartition", table);
  }

  void scrub() throws IOException, BenchFailure {
    router.call(ADMIN + "StartScrub", table);
    Tables.awaitSlowly(router, ADMIN + "DescribeScrub", "{}", ScrubCost.ENDED.asPredicate());
  }

  void backUp() throws IOException, BenchFailure {
    String backup = "{\"BackupArn\":\"" + Backups.create(router, Testbed.QUIET) + "\"}";
    Tables.awaitSlowly(router, "DescribeBackup", backup, text -> text.contains("\"AVAILABLE\""));
  }

  void backfill() throws IOException, BenchFailure {
    router.call("UpdateTable", Indexes.addition(Testbed.QUIET));
    Tables.awaitSlowly(
        router, "DescribeTable", table, text -> text.contains("\"IndexStatus\":\"ACTIVE\""));
  }

  void enableRecovery() throws IOException, BenchFailure {
    transfers.enableRecovery(Testbed.QUIET);
  }

  void export() throws IOException, BenchFailure {
    export = transfers.export(Testbed.QUIET);
  }

  void prepareImport() throws IOException, BenchFailure {
    enableRecovery();
    export();
  }

  void importTable() throws IOException, BenchFailure {
    transfers.importTable(export);
  }

  void backfillAndExport() throws IOException, BenchFailure {
    Background backfill = new Background(this::backfill);
    export();
    backfill.join();
  }

  /// Adds a node to zone a, because a replica moves only within its zone.
  void addSpareNode() throws IOException, BenchFailure {
    bed.nodes().add("a");
    bed.warmUp();
    awaitJobs();
  }

  void move() throws IOException, BenchFailure {
    Matcher replica = REPLICA.matcher(router.call(ADMIN + "ListPartitions", table));
    if (!replica.find()) {
      throw new BenchFailure("%s", "the table has no replica in zone a");
    }
    String from = replica.group(2);
    router.call(
        ADMIN + "MovePartition",
        Text.of(
            "{\"Partition\":\"%s\",\"From\":%s,\"To\":%d}",
            replica.group(1), from, from.equals("1") ? 4 : 1));
    awaitJobs();
  }

  boolean hasIndex() throws IOException, BenchFailure {
    return router.call("DescribeTable", table).contains("IndexStatus");
  }

  /// Deletes any index and imported table, and waits for the jobs that the work has caused.
  void cleanUp() throws IOException, BenchFailure {
    if (hasIndex()) {
      router.call(
          "UpdateTable",
          Text.of(
              "{\"TableName\":\"%s\",\"GlobalSecondaryIndexUpdates\":[{\"Delete\":{\"IndexName\":\"index\"}}]}",
              Testbed.QUIET));
      Tables.awaitSlowly(router, "DescribeTable", table, text -> !text.contains("IndexStatus"));
    }
    if (router.call("ListTables", "{}").contains(Transfers.IMPORTED)) {
      bed.delete(Transfers.IMPORTED);
    }
    awaitJobs();
    bed.awaitIdle();
  }

  private void awaitJobs() throws IOException, BenchFailure {
    Tables.awaitSlowly(
        router,
        ADMIN + "ListJobs",
        "{}",
        text -> !text.contains("\"running\"") && !text.contains("\"waiting\""));
  }
}
