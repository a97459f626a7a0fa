package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kinds of background work in a cluster, as an operator starts them. Each method returns when
/// its work has ended.
final class Disturbances {
  private static final String ADMIN = "EvenkeelAdmin_1.";

  /// Lets the load start first, so that it covers even the shortest work.
  private static final Duration DELAY = Duration.ofMillis(500);

  /// How long a restarted node stays a follower.
  private static final Duration WARM_UP = Duration.ofSeconds(20);

  /// The first partition, and its replica in zone a, which has nodes 1 and 4.
  private static final Pattern REPLICA =
      Pattern.compile("\"partition\":\"(\\d+)\".*?\"node\":([14]),\"zone\"");

  private final Region region;
  private final Server router;
  private final String table;

  Disturbances(Region region) {
    this.region = region;
    this.router = region.router();
    this.table = Tables.named(region.name());
  }

  void flushRoutes() throws IOException {
    LockSupport.parkNanos(DELAY.toNanos());
    region.forgetRoutes();
  }

  void split() throws IOException, BenchFailure {
    LockSupport.parkNanos(DELAY.toNanos());
    router.call(ADMIN + "SplitPartition", table);
  }

  void scrub() throws IOException, BenchFailure {
    router.call(ADMIN + "StartScrub", table);
    Tables.awaitSlowly(router, ADMIN + "DescribeScrub", "{}", ScrubCost.ENDED.asPredicate());
  }

  void backUp() throws IOException, BenchFailure {
    String backup = "{\"BackupArn\":\"" + Backups.create(router, region.name()) + "\"}";
    Tables.awaitSlowly(router, "DescribeBackup", backup, text -> text.contains("\"AVAILABLE\""));
  }

  void backfill() throws IOException, BenchFailure {
    router.call("UpdateTable", Indexes.addition(region.name()));
    Tables.awaitSlowly(
        router, "DescribeTable", table, text -> text.contains("\"IndexStatus\":\"ACTIVE\""));
  }

  /// Follows the manual's procedure for a rolling restart.
  void restartNodes() throws IOException, BenchFailure {
    for (int node = 1; node <= region.nodes().size(); node++) {
      Tables.awaitSlowly(
          router,
          ADMIN + "DescribeSafeToStop",
          "{\"Node\":" + node + "}",
          text -> text.contains("\"safe\":true"));
      region.restart(node);
      Tables.awaitSlowly(
          router, ADMIN + "DescribeHealth", "{}", text -> text.contains("\"sound\""));
      LockSupport.parkNanos(WARM_UP.toNanos());
    }
  }

  /// Adds a node to zone a, because a replica moves only within its zone.
  void addSpareNode() throws IOException, BenchFailure {
    region.addNode("a");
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

  /// Deletes the index if there is one, and waits for the jobs that the work has caused.
  void cleanUp() throws IOException, BenchFailure {
    if (router.call("DescribeTable", table).contains("IndexStatus")) {
      router.call(
          "UpdateTable",
          Text.of(
              "{\"TableName\":\"%s\",\"GlobalSecondaryIndexUpdates\":[{\"Delete\":{\"IndexName\":\"index\"}}]}",
              region.name()));
      Tables.awaitSlowly(router, "DescribeTable", table, text -> !text.contains("IndexStatus"));
    }
    awaitJobs();
  }

  private void awaitJobs() throws IOException, BenchFailure {
    Tables.awaitSlowly(
        router,
        ADMIN + "ListJobs",
        "{}",
        text -> !text.contains("\"running\"") && !text.contains("\"waiting\""));
  }
}
