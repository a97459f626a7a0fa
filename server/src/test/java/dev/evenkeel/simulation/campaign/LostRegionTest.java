package dev.evenkeel.simulation.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.runtime.MemoryObjects;
import dev.evenkeel.simulation.Answer;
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
    return RegionCalls.begin(seed, nodes, 2, region -> region.archiveAll(archive));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void itsTablesComeBackInANewRegion(long seed) {
    ObjectStore archive = new MemoryObjects();
    RegionCalls lost = begin(seed, archive, 3);
    lost.createTable("one");
    lost.createTable("two");
    lost.call(
        "UpdateTimeToLive",
        """
        {"TableName":"one","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"e"}}\
        """);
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
    lost.rest(8 * RegionCalls.SECOND);
    lost.region().nodes().forEach(node -> node.machine().kill());

    RegionCalls found = begin(seed + 100, archive, 4);
    Answer answer = found.call("RestoreRegion", "{}");
    assertThat(answer.body()).contains("2 tables", "one, two");
    found.awaitActive("one");
    found.awaitActive("two");
    assertThat(found.scan("one")).as("seed %d", seed).isEqualTo(one);
    assertThat(found.scan("two")).as("seed %d", seed).isEqualTo(two);
    found.await(() ->
        found.call("DescribeTimeToLive", "{\"TableName\":\"one\"}").body().contains("\"ENABLED\""));
    assertThat(
            found
                .call("AutoScaling.DescribeScalableTargets", "{\"ServiceNamespace\":\"dynamodb\"}")
                .body())
        .contains("\"table/one\"", "\"MaxCapacity\":70");
    assertThat(found.call("RestoreRegion", "{}").body()).contains("0 tables");
    assertThat(found.call("DescribeContinuousBackups", "{\"TableName\":\"two\"}").body())
        .doesNotContain("DISABLED");
    String arn =
        found.call("ListBackups", "{}").body().replaceAll(".*(\"BackupArn\":\"[^\"]+\").*", "$1");
    found.call("RestoreTableFromBackup", "{\"TargetTableName\":\"monday\"," + arn + "}");
    found.awaitActive("monday");
    assertThat(found.scan("monday")).isEqualTo(two);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void itsTransactionsComeBackWholeOrNotAtAll(long seed) {
    RecoveryScenario.runLost(seed);
  }

  @Test
  void itComesBackAsItWasBeforeAQuietTableWasDeleted() {
    ObjectStore archive = new MemoryObjects();
    RegionCalls lost = begin(1, archive, 3);
    lost.createTable("one");
    lost.call("PutItem", put("one", 1));
    String one = lost.scan("one");
    lost.rest(60 * RegionCalls.SECOND);
    long before = lost.seconds() - 2;
    lost.deleteTable("one");
    lost.rest(10 * RegionCalls.SECOND);

    RegionCalls found = begin(2, archive, 3);
    found.call("RestoreRegion", "{\"At\":" + before + "}");

    found.awaitActive("one");
    assertThat(found.scan("one")).isEqualTo(one);
  }
}
