package dev.evenkeel.simulation.index;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.IndexesMatch;
import dev.evenkeel.simulation.workload.IndexedItems;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Scripted scenarios for global indexes on three nodes: what a write costs, and what survives an
/// outage of the index.
@ExtendWith(Silence.class)
@Tag("extended")
class IndexPropagationTest {
  private static final long WAIT_NANOS_MAX = 30 * SECOND;
  private static final int ITEMS = 60;
  private static final String TABLE = "\"TableName\":\"" + IndexedItems.TABLE + "\"";

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);

  @Test
  void indexLogsOnlyTheWritesThatAffectIt() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    start(8);
    long before = indexSlots().sum();

    put(1, "a", 0);
    awaitMatch();
    restartAll();
    long restarted = indexSlots().sum();
    put(2, "b", 0);
    awaitMatch();
    simulator.sleep(2 * SECOND);

    assertThat(indexSlots()).hasSize(8);
    assertThat(before).as("entries of a new index, one barrier each").isEqualTo(8);
    assertThat(indexSlots().sum() - restarted).as("entries for one write").isEqualTo(1);
  }

  @Test
  void changesAreCombinedIfReadsWaitForTheIndex() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    region.indexWait(Duration.ofMillis(100));
    start(1);
    long before = indexSlots().sum();
    long from = simulator.nowNanos();

    putAll("a", 0);
    long batchesMax = (simulator.nowNanos() - from) / Duration.ofMillis(20).toNanos() + 2;
    awaitMatch();

    assertThat(indexSlots().sum() - before).isLessThanOrEqualTo(batchesMax).isLessThan(ITEMS / 2);
  }

  @Test
  void changeRecordsAreDeletedAfterTheNextCheckpoint() throws IOException {
    start(1);
    putAll("a", 0);
    simulator.sleep(3 * SECOND);
    assertThat(changeRecords()).as("of a busy partition").isLessThan(ITEMS / 2);

    put(1, "b", 0);
    simulator.sleep(63 * SECOND);

    assertThat(changeRecords()).as("of a quiet partition").isZero();
  }

  @Test
  void newIndexIsBackfilledWithEveryItem() {
    region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    start(1);
    putAll("a", 0);
    ok(
        "UpdateTable",
        """
        {%s,"AttributeDefinitions":[{"AttributeName":"g","AttributeType":"S"}],
         "GlobalSecondaryIndexUpdates":[{"Create":{"IndexName":"late",
           "KeySchema":[{"AttributeName":"g","KeyType":"HASH"}],
           "Projection":{"ProjectionType":"KEYS_ONLY"}}}]}
        """
            .formatted(TABLE));
    simulator.sleep(2 * SECOND);
    awaitMatch();
  }

  @Test
  void nextLeaderDeliversWhatAnUnavailableIndexMissed() {
    start(2);
    failIndex();
    putAll("a", 0);
    putAll("b", 0);
    simulator.sleep(15 * SECOND);

    restartAll();

    awaitMatch();
  }

  @Test
  void splitChildrenWaitUntilTheIndexHasFinishedTheirParent() {
    start(1);
    failIndex();
    // The parent's changes need several batches, and those of each child only one.
    putAll("a", 10_000);
    putAll("b", 0);
    ok("SplitPartition", "{" + TABLE + ",\"At\":\"80\"}");
    putAll("c", 0);
    simulator.sleep(3 * SECOND);

    restartAll();

    awaitMatch();
  }

  private void start(int partitions) {
    region.partitions(partitions);
    region.start();
    simulator.await(region::serves, WAIT_NANOS_MAX);
    ok("CreateTable", IndexedItems.creation());
    simulator.sleep(2 * SECOND);
    awaitMatch();
  }

  private void putAll(String indexKey, int padding) {
    for (int item = 0; item < ITEMS; item++) {
      put(item, indexKey + item, padding);
    }
  }

  private void put(int item, String indexKey, int padding) {
    ok(
        "PutItem",
        """
        {%s,"Item":{"pk":{"S":"%d"},"sk":{"S":"s"},"g":{"S":"%s"},"filler":{"S":"%s"}}}\
        """
            .formatted(TABLE, item, indexKey, "p".repeat(padding)));
  }

  private void ok(String operation, String body) {
    List<ClientResponse> responses = new ArrayList<>();
    region.call(operation, body, responses::add);
    simulator.await(() -> !responses.isEmpty(), WAIT_NANOS_MAX);
    assertThat(responses.getFirst().isOk()).as(responses.getFirst().body()).isTrue();
  }

  /// Stops all replicas of the index until their nodes restart.
  private void failIndex() {
    indexReplicas().forEach(each -> each.serial().execute(() -> each.fail("an injected outage")));
    simulator.sleep(SECOND);
  }

  private void restartAll() {
    region.nodes().forEach(node -> node.machine().kill());
    simulator.await(region::serves, WAIT_NANOS_MAX);
    simulator.sleep(5 * SECOND);
  }

  private void awaitMatch() {
    simulator.sleep(SECOND);
    assertThat(new IndexesMatch(region).problem()).isEmpty();
  }

  private LongStream indexSlots() {
    return indexReplicas().stream()
        .filter(StorageReplica::serves)
        .mapToLong(replica -> replica.state().appliedSlot());
  }

  private int changeRecords() throws IOException {
    return tableLeader().changes(ChangePosition.START, Integer.MAX_VALUE, Long.MAX_VALUE).size();
  }

  private List<StorageReplica> indexReplicas() {
    long index = tableLeader().schema().globalIndexes().getFirst().id();
    return replicas().stream().filter(replica -> replica.partition().table() == index).toList();
  }

  private StorageReplica tableLeader() {
    return replicas().stream()
        .filter(replica -> replica.serves() && !replica.schema().globalIndexes().isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private List<StorageReplica> replicas() {
    List<StorageReplica> replicas = new ArrayList<>();
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      replicas.addAll(storage == null ? List.of() : storage.replicas());
    }
    return replicas;
  }
}
