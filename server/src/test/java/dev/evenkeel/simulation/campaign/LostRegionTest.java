package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.simulation.ClientResponse;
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

  private static RegionCalls begin(long seed, ObjectStore archive, int nodes) {
    return RegionCalls.start(seed, nodes, 2, region -> region.archiveAll(archive));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void tablesAreRestoredInANewRegion(long seed) {
    ObjectStore archive = new MemoryObjectStore();
    RegionCalls lost = begin(seed, archive, 3);
    lost.createTable("one");
    lost.createTable("two");
    lost.call(
        "UpdateTimeToLive",
        """
        {"TableName":"one","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"e"}}\
        """);
    lost.call(
        "UpdateTable",
        """
        {"TableName":"one","BillingMode":"PROVISIONED",
         "ProvisionedThroughput":{"ReadCapacityUnits":70,"WriteCapacityUnits":70}}\
        """);
    lost.awaitActive("one");
    lost.call(
        "AutoScaling.RegisterScalableTarget",
        """
        {"ServiceNamespace":"dynamodb","ResourceId":"table/one",
         "ScalableDimension":"dynamodb:table:WriteCapacityUnits",
         "MinCapacity":5,"MaxCapacity":70}\
        """);
    for (int i = 0; i < ITEMS; i++) {
      lost.call("PutItem", put("one", i));
      if (i == ITEMS / 2) {
        lost.call("SplitPartition", "{\"TableName\":\"one\"}");
      }
    }
    lost.call("PutItem", put("two", 1));
    lost.recovery("two", true);
    lost.call("CreateBackup", "{\"TableName\":\"two\",\"BackupName\":\"monday\"}");
    String one = lost.scan("one");
    String two = lost.scan("two");
    lost.sleep(8 * RegionCalls.SECOND);
    lost.region().nodes().forEach(node -> node.machine().kill());

    RegionCalls restored = begin(seed + 100, archive, 4);
    ClientResponse response = restored.call("RestoreRegion", "{}");
    assertThat(response.body()).contains("2 tables", "one, two");
    restored.awaitActive("one");
    restored.awaitActive("two");
    assertThat(restored.scan("one")).as("seed %d", seed).isEqualTo(one);
    assertThat(restored.scan("two")).as("seed %d", seed).isEqualTo(two);
    restored.await(() ->
        restored
            .call("DescribeTimeToLive", "{\"TableName\":\"one\"}")
            .body()
            .contains("\"ENABLED\""));
    assertThat(
            restored
                .call("AutoScaling.DescribeScalableTargets", "{\"ServiceNamespace\":\"dynamodb\"}")
                .body())
        .contains("\"table/one\"", "\"MaxCapacity\":70");
    assertThat(restored.call("RestoreRegion", "{}").body()).contains("0 tables");
    assertThat(restored.call("DescribeContinuousBackups", "{\"TableName\":\"two\"}").body())
        .doesNotContain("DISABLED");
    String arn =
        restored
            .call("ListBackups", "{}")
            .body()
            .replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "$1");
    restored.call("RestoreTableFromBackup", "{\"TargetTableName\":\"monday\"," + arn + "}");
    restored.awaitActive("monday");
    assertThat(restored.scan("monday")).isEqualTo(two);
  }

  @Test
  void transactionsAreRestoredAtomically() {
    RecoveryScenario.runLost(1);
  }

  @Test
  void restoresToATimeBeforeAnIdleTableWasDeleted() {
    ObjectStore archive = new MemoryObjectStore();
    RegionCalls lost = begin(1, archive, 3);
    lost.createTable("one");
    lost.call("PutItem", put("one", 1));
    String one = lost.scan("one");
    lost.sleep(60 * RegionCalls.SECOND);
    long before = lost.seconds() - 2;
    lost.deleteTable("one");
    lost.sleep(10 * RegionCalls.SECOND);

    RegionCalls restored = begin(2, archive, 3);
    restored.call("RestoreRegion", "{\"At\":" + before + "}");

    restored.awaitActive("one");
    assertThat(restored.scan("one")).isEqualTo(one);
  }
}
