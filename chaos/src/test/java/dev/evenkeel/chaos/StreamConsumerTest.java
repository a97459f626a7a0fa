package dev.evenkeel.chaos;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A Kinesis Client Library consumer reads a table's stream through one node and keeps its leases
/// and checkpoints in the same cluster. Meanwhile the table's leaders are killed, paused and
/// gracefully restarted, its partitions are split, and the consumer itself is killed. Its shards
/// roll over all the time. `-Dchaos.long=true` runs more rounds.
@Tag("chaos")
@Tag("deep")
class StreamConsumerTest {
  private static final int ROUNDS = Boolean.getBoolean("chaos.long") ? 5 : 1;
  private static final int SPLITS = ROUNDS == 1 ? 2 : 5;
  private static final Duration LEADER_LIMIT = Duration.ofSeconds(60);
  private static final String TABLE = "{\"TableName\": \"" + Table.NAME + "\"}";

  @TempDir private Path directory;

  @Test
  void aConsumerMissesNothingWhileLeadersChangeAndPartitionsSplit() throws Exception {
    StreamConsumer.fetch(directory);
    long seed = Seed.choose();
    try (RegionProcesses region =
        new RegionProcesses(
            directory,
            RegionSetup.plain()
                .withEach(List.of("--region", StreamConsumer.REGION, "--shard-lifetime=30s")))) {
      region.start();
      String arn = createFollowedTable(region);
      try (FollowedVersions followed = new FollowedVersions(directory, region.ports(), arn)) {
        followed.awaitProgress();
        Random random = new Random(seed);
        changeLeaders(region, followed, random);
        splitPartitions(region, followed, random);
        followed.finish();
      }
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          Seed.repeat(StreamConsumerTest.class, seed) + "; " + e.getMessage(), e);
    }
  }

  @Test
  void aConsumerMissesNothingAcrossAnUpgradeAndRollovers() throws Exception {
    StreamConsumer.fetch(directory);
    try (RegionProcesses region =
        new RegionProcesses(
            directory, RegionSetup.plain().withEach(List.of("--region", StreamConsumer.REGION)))) {
      region.installEverywhere(Executable.previous());
      region.start();
      String arn = createFollowedTable(region);
      try (FollowedVersions followed = new FollowedVersions(directory, region.ports(), arn)) {
        followed.awaitProgress();
        for (int node = 0; node < RegionProcesses.NODES; node++) {
          region.install(node, Executable.CURRENT);
          restartGracefully(region, node);
        }
        // The new consumer resumes at a checkpoint that the previous release has issued.
        followed.replaceConsumer("bob");
        try (RetryingClient client = new RetryingClient(region, 0)) {
          Await.until(
              LEADER_LIMIT,
              "the finalization",
              () -> client.send("FinalizeUpgrade", "{}").isSuccess());
          followed.awaitProgress();
          client.call("SetSetting", "{\"Name\": \"shard-lifetime\", \"Value\": \"10s\"}");
          String stream = "{\"StreamArn\": \"" + arn + "\"}";
          Await.until(
              LEADER_LIMIT,
              "two rollovers of each partition",
              () -> {
                String shards = client.send("DescribeStream", stream).body();
                int all = shards.split("\"ShardId\"", -1).length - 1;
                int closed = shards.split("EndingSequenceNumber", -1).length - 1;
                return closed > 0 && closed >= 2 * (all - closed);
              });
        }
        followed.awaitProgress();
        followed.finish();
      }
    }
  }

  private static void changeLeaders(
      RegionProcesses region, FollowedVersions followed, Random random) throws Exception {
    String group = region.groupOfTable();
    for (int i = 0; i < ROUNDS; i++) {
      kill(region, leader(region, group), random);
      followed.awaitProgress();
      restartGracefully(region, leader(region, group));
      followed.awaitProgress();
      pause(region, leader(region, group));
      followed.awaitProgress();
      kill(region, 0, random);
      followed.awaitProgress();
      followed.replaceConsumer("bob-" + i);
      followed.awaitProgress();
    }
  }

  private static void splitPartitions(
      RegionProcesses region, FollowedVersions followed, Random random) throws Exception {
    for (int i = 0; i < ROUNDS * SPLITS; i++) {
      split(region, random);
      followed.awaitProgress();
    }
    split(region, random);
    kill(region, leader(region, region.groupOfTable()), random);
    followed.replaceConsumer("bob");
    followed.awaitProgress();
  }

  private static String createFollowedTable(RegionProcesses region) throws Exception {
    try (Connection connection = region.node(0).connect()) {
      Table.create(connection);
      Response response =
          connection.call(
              "UpdateTable",
              """
              {"TableName": "chaos",
               "StreamSpecification": {"StreamEnabled": true, "StreamViewType": "NEW_IMAGE"}}
              """);
      if (!response.isSuccess()) {
        throw new AssertionError("UpdateTable: " + response);
      }
      Table.awaitActive(connection, Table.NAME);
      return (String)
          Objects.requireNonNull(
              Json.at(response.json(), "TableDescription", "LatestStreamArn"), "a stream");
    }
  }

  private static int leader(RegionProcesses region, String group) throws Exception {
    Await.until(LEADER_LIMIT, "a leader", () -> region.leader(group) >= 0);
    return Math.max(region.leader(group), 0);
  }

  private static void kill(RegionProcesses region, int node, Random random) throws Exception {
    region.kill(node);
    Await.sleep(Duration.ofMillis(random.nextInt(5_000)));
    region.restart(node);
  }

  private static void restartGracefully(RegionProcesses region, int node) throws Exception {
    region.stopGracefully(node);
    region.restart(node);
  }

  private static void pause(RegionProcesses region, int node) throws Exception {
    region.node(node).pause(true);
    try {
      Await.sleep(Duration.ofSeconds(6));
    } finally {
      region.node(node).pause(false);
    }
  }

  private static void split(RegionProcesses region, Random random) throws Exception {
    try (Connection connection = region.node(random.nextInt(RegionProcesses.NODES)).connect()) {
      Response response = connection.call("SplitPartition", TABLE);
      if (!response.isSuccess()) {
        throw new AssertionError("SplitPartition: " + response);
      }
    }
  }
}
