package dev.evenkeel.simulation.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests restoring a region from its archive after all of its nodes are lost.
@ExtendWith(Silence.class)
@Tag("extended")
class LostRegionTest {
  private static final int ITEMS = 40;

  private static String put(String table, int number) {
    return """
    {"TableName":"%s","Item":{"p":{"S":"%d"},"e":{"N":"%d"}}}\
    """
        .formatted(table, number, 4_000_000_000L + number);
  }

  private static Calls begin(long seed, ObjectStore archive, int nodes) {
    return Calls.start(seed, nodes, 2, region -> region.archiveAll(archive));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void tablesAreRestoredInANewRegion(long seed) {
    ObjectStore archive = new MemoryObjectStore();
    Calls lost = begin(seed, archive, 3);
    lost.create("one");
    lost.create("two");
    lost.ok(
        "UpdateTimeToLive",
        """
        {"TableName":"one","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"e"}}\
        """);
    lost.ok(
        "UpdateTable",
        """
        {"TableName":"one","BillingMode":"PROVISIONED",
         "ProvisionedThroughput":{"ReadCapacityUnits":70,"WriteCapacityUnits":70}}\
        """);
    lost.awaitActive("one");
    lost.ok(
        "AutoScaling.RegisterScalableTarget",
        """
        {"ServiceNamespace":"dynamodb","ResourceId":"table/one",
         "ScalableDimension":"dynamodb:table:WriteCapacityUnits",
         "MinCapacity":5,"MaxCapacity":70}\
        """);
    for (int i = 0; i < ITEMS; i++) {
      lost.ok("PutItem", put("one", i));
      if (i == ITEMS / 2) {
        lost.ok("SplitPartition", "{\"TableName\":\"one\"}");
      }
    }
    lost.ok("PutItem", put("two", 1));
    lost.recovery("two", true);
    lost.ok("CreateBackup", "{\"TableName\":\"two\",\"BackupName\":\"monday\"}");
    String one = lost.items("one");
    String two = lost.items("two");
    lost.sleep(8 * Calls.SECOND);
    lost.region.nodes().forEach(node -> node.machine().kill());

    Calls restored = begin(seed + 100, archive, 4);
    ClientResponse response = restored.ok("RestoreRegion", "{}");
    assertThat(response.body()).contains("2 tables", "one, two");
    restored.awaitActive("one");
    restored.awaitActive("two");
    assertThat(restored.items("one")).as("seed %d", seed).isEqualTo(one);
    assertThat(restored.items("two")).as("seed %d", seed).isEqualTo(two);
    restored.await(() ->
        restored
            .ok("DescribeTimeToLive", "{\"TableName\":\"one\"}")
            .body()
            .contains("\"ENABLED\""));
    assertThat(
            restored
                .ok("AutoScaling.DescribeScalableTargets", "{\"ServiceNamespace\":\"dynamodb\"}")
                .body())
        .contains("\"table/one\"", "\"MaxCapacity\":70");
    assertThat(restored.ok("RestoreRegion", "{}").body()).contains("0 tables");
    assertThat(restored.ok("DescribeContinuousBackups", "{\"TableName\":\"two\"}").body())
        .doesNotContain("DISABLED");
    String arn =
        restored.ok("ListBackups", "{}").body().replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "$1");
    restored.ok("RestoreTableFromBackup", "{\"TargetTableName\":\"monday\"," + arn + "}");
    restored.awaitActive("monday");
    assertThat(restored.items("monday")).isEqualTo(two);
  }

  @Test
  void transactionsAreRestoredAtomically() {
    RecoveryScenario.runLost(1);
  }

  @Test
  void restoresToATimeBeforeAnIdleTableWasDeleted() {
    ObjectStore archive = new MemoryObjectStore();
    Calls lost = begin(1, archive, 3);
    lost.create("one");
    lost.ok("PutItem", put("one", 1));
    String one = lost.items("one");
    lost.sleep(60 * Calls.SECOND);
    long before = lost.seconds() - 2;
    lost.delete("one");
    lost.sleep(10 * Calls.SECOND);

    Calls restored = begin(2, archive, 3);
    restored.ok("RestoreRegion", "{\"At\":" + before + "}");

    restored.awaitActive("one");
    assertThat(restored.items("one")).isEqualTo(one);
  }
}
