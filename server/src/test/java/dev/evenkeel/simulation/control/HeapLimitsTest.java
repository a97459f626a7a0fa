package dev.evenkeel.simulation.control;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks what clients and operators see when the heap of one of three nodes is too small for more.
@ExtendWith(Silence.class)
@Tag("extended")
class HeapLimitsTest {
  /// It has room for 85 replicas, and 256 KB for the catalogue.
  private static final long SMALL_HEAP = 2 << 20;

  private final Calls calls =
      Calls.startGrowing(1, 3, 1, region -> region.capacity(CapacityMode.ENFORCE));
  private final ZonedNode large = calls.region.nodes().iterator().next();
  private final ZonedNode small = calls.region.nodes().stream().toList().getLast();

  /// The default read throughput takes four partitions.
  private static String units(int partitions) {
    return ",'WarmThroughput':{'WriteUnitsPerSecond':%d}".formatted(1_000 * (partitions - 4));
  }

  private void shrink(long heapBytes) {
    small.machine().heapBytes(heapBytes);
    small.stop();
    small.resume(false);
    calls.sleep(10 * SECOND);
  }

  /// Repeats a request through a node with a large heap, and returns the first failure.
  private ClientResponse untilRejected(String operation, IntFunction<String> body) {
    return IntStream.range(0, 100)
        .mapToObj(
            i -> calls.until(() -> large, operation, body.apply(i), each -> !each.isServerError()))
        .filter(response -> !response.isOk())
        .findFirst()
        .orElseThrow();
  }

  private String status() {
    return new Administration(calls, calls.simulator.stream("operator")).status();
  }

  private void assertRejected(ClientResponse response) {
    assertThat(response.body())
        .contains("LimitExceededException", "Not enough memory", "node 3", "--memory");
  }

  @Test
  void tablesIndexesAndSplitsThatDoNotFitAreRejectedUntilATableIsDeleted() {
    shrink(SMALL_HEAP);
    calls.create("wide", units(70));
    assertThat(status()).contains("replicas take", "on node 3", "at least --memory");

    assertRejected(untilRejected("CreateTable", i -> Calls.creation("table" + i, "")));
    assertRejected(
        calls.once(
            large,
            "UpdateTable",
            """
            {'TableName':'wide','AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],
             'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byG',
               'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}}]}
            """));
    assertRejected(
        calls.once(large, "SplitPartition", "{'TableName':'wide','Key':{'p':{'S':'a'}}}"));
    assertRejected(calls.once(large, "UpdateTable", "{'TableName':'wide'" + units(90) + "}"));
    calls.ok("PutItem", "{'TableName':'wide','Item':{'p':{'S':'a'}}}");

    calls.delete("wide");
    calls.sleep(5 * SECOND);
    calls.create("another", units(40));
    assertThat(status()).doesNotContain("replicas take");
  }

  @Test
  void aFullCatalogueRejectsAdditionsButNotDeletions() {
    shrink(SMALL_HEAP);
    String tags =
        ",'Tags':"
            + IntStream.range(0, 40)
                .mapToObj(i -> "{'Key':'key%d','Value':'%s'}".formatted(i, "x".repeat(200)))
                .toList();

    assertRejected(untilRejected("CreateTable", i -> Calls.creation("table" + i, tags)));
    assertThat(status()).contains("the catalogue takes");

    calls.delete("table0");
    calls.delete("table1");
    calls.create("another");
  }

  @Test
  void aNodeAboveTheLimitStillStartsSoThatATableCanBeDeleted() {
    calls.create("wide", units(100));
    shrink(SMALL_HEAP);

    assertRejected(calls.once(small, "CreateTable", Calls.creation("another", "")));
    assertThat(calls.once(small, "DeleteTable", Calls.named("wide")).isOk()).isTrue();
    calls.untilOk("CreateTable", Calls.creation("another", ""), "another");
  }

  @Test
  void onlyAHeapThatStaysNearlyFullRaisesTheAlarm() {
    for (int i = 0; i < 4; i++) {
      small.machine().usedHeapShare(0.95);
      calls.sleep(40 * SECOND);
      small.machine().usedHeapShare(0.5);
      calls.sleep(15 * SECOND);
    }
    assertThat(calls.ok("ListAlarms", "{}").body()).doesNotContain("HeapNearlyFull");

    small.machine().usedHeapShare(0.95);
    calls.sleep(100 * SECOND);
    calls.untilOk("ListAlarms", "{}", "HeapNearlyFull/node/3");
  }
}
