package dev.evenkeel.simulation.replication;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.global.World;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Work on large items gives the right results on nodes whose pools hold only a few of them.
@ExtendWith(Silence.class)
@Tag("extended")
class LargeItemsTest {
  private static final int ITEMS = 30;

  private final Calls calls =
      new Calls(
          Calls.start(
                  new ZonedRegion(new Simulator(1), 3, World.LOG, new Telemetry()),
                  2,
                  region -> region.simulator().heapBytes(32L << 20))
              .region);

  @Test
  void aSearchReturnsTheNearestOfItsDeferredMatches() {
    calls.create(
        "tab",
        ",'VectorIndexes':[{'IndexName':'near','Dimensions':1,'VectorAttribute':{'AttributeName':'e'},'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'ALL'}}]");
    putItems();
    calls.sleep(3 * Calls.SECOND);

    ClientResponse found =
        calls.ok(
            "SearchVectors",
            "{'TableName':'tab','IndexName':'near','TopK':20,'SearchVector':[{'N':'0'}]}");

    assertThat(found.strings("p"))
        .isEqualTo(IntStream.range(0, 20).mapToObj(i -> "k" + i).toList());
    assertThat(found.strings("text")).hasSize(20);
  }

  @Test
  void aFollowerWhoseStoreRejectsWritesStopsCollectingEntries() {
    calls.create("tab");
    ZonedNode follower = List.copyOf(calls.region.nodes()).getLast();
    follower.machine().store().full(true);
    putItems();
    assertThat(
            replicas(follower)
                .mapToLong(each -> each.participant().last() - each.state().appliedSlot())
                .sum())
        .isBetween(1L, ITEMS / 2L);

    follower.machine().store().full(false);
    calls.sleep(5 * Calls.SECOND);
    assertThat(replicas(follower).mapToLong(each -> each.state().items().count()).sum())
        .isEqualTo(ITEMS);
  }

  private Stream<StorageReplica> replicas(ZonedNode node) {
    return Calls.members(calls.ok("ListPartitions", Calls.named("tab")), "partition").stream()
        .map(
            group -> requireNonNull(requireNonNull(node.storage()).replica(Long.parseLong(group))));
  }

  private void putItems() {
    for (int i = 0; i < ITEMS; i++) {
      calls.ok(
          "PutItem",
          "{'TableName':'tab','Item':{'p':{'S':'k%d'},'e':{'L':[{'N':'%d'}]},'text':{'S':'%s'}}}"
              .formatted(i, i, "x".repeat(150_000)));
    }
  }
}
