package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.fault.LostDisk;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests the snapshot chunks that rebuild a replica on a node that has lost its disk.
@ExtendWith(Silence.class)
@Tag("extended")
class SnapshotTest {
  private static final long GROUP = 2;
  private static final int ITEMS = 100;
  private static final int ITEM_BYTES = 60_000;

  /// The maximum rate at which a replica may fetch a snapshot.
  private static final double BYTES_PER_SECOND_MAX = 1_000_000;

  private static final int DAMAGED = 3;

  private final Simulator simulator = new Simulator(1);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final ReplicasAgree agreement = new ReplicasAgree(region);
  private int written;

  /// The table's chunks in order of arrival, with their times.
  private final List<Arrival> arrivals = new ArrayList<>();

  private record Arrival(ReplicaMessage.SnapshotChunk chunk, long nanos) {
    /// Whether both are the same chunk, as identified by the first key of the next chunk.
    boolean isSameChunk(Arrival other) {
      return java.util.Arrays.equals(chunk.next(), other.chunk.next());
    }
  }

  private static boolean leads(ZonedNode node) {
    StorageNode storage = node.storage();
    StorageReplica replica = storage == null ? null : storage.replica(GROUP);
    return replica != null && replica.serves();
  }

  private void write(ZonedNode leader) {
    String item =
        """
        {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"%d"},"d":{"S":"%s"}}}\
        """
            .formatted(Session.TABLE, written, "p".repeat(ITEM_BYTES));
    region.call(
        leader,
        "PutItem",
        item,
        response -> {
          written += response.isOk() ? 1 : 0;
          if (written < ITEMS) {
            write(leader);
          }
        });
  }

  /// Fills the table and wipes the disk of one of its followers.
  private ZonedNode loseDisk() {
    region.start();
    simulator.await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    simulator.await(
        () -> region.nodes().stream().anyMatch(SnapshotTest::leads) && agreement.isQuiescent());
    ZonedNode leader =
        region.nodes().stream().filter(SnapshotTest::leads).findFirst().orElseThrow();
    write(leader);
    simulator.await(() -> written == ITEMS && agreement.isQuiescent());
    ZonedNode follower =
        region.nodes().stream().filter(node -> node != leader).findFirst().orElseThrow();
    follower.loseDisk();
    return follower;
  }

  /// @param damaged how many of the first chunks are corrupted in transit
  private void rebuild(int damaged) {
    ZonedNode rebuilt = loseDisk();
    region.whenReceived(message -> {
      if (!(message instanceof ReplicaMessage.SnapshotChunk chunk)
          || chunk.pairs().length < ITEM_BYTES) {
        return message;
      }
      ReplicaMessage.SnapshotChunk received =
          arrivals.size() < damaged ? LostDisk.damaged(chunk) : chunk;
      // The limit holds on the node's own clock, which drifts by up to 5 %.
      arrivals.add(
          new Arrival(received, requireNonNull(rebuilt.storage()).peers().time().monotonicNanos()));
      return received;
    });
    simulator.await(agreement::isQuiescent);
    agreement.check();
    assertThat(arrivals).hasSizeGreaterThan(ITEMS * ITEM_BYTES / (600 << 10));
  }

  @Test
  void damagedChunkIsRefetchedAndNeverApplied() {
    rebuild(DAMAGED);
    // The chunk is fetched from the leader, then from the other member, then from the leader again.
    List<Arrival> first = arrivals.subList(0, DAMAGED);
    assertThat(first).allMatch(each -> each.isSameChunk(arrivals.get(DAMAGED)));
  }

  @Test
  void chunksRespectTheRateLimit() {
    region.storage(
        region
            .storage()
            .withLimits(
                Pace.Limit.always(BYTES_PER_SECOND_MAX), region.storage().logSegmentsMax()));
    rebuild(0);
    double seconds = (arrivals.getLast().nanos - arrivals.getFirst().nanos) / (double) SECOND;
    // The limit allows a burst of one chunk.
    long bytes =
        arrivals.stream()
            .limit(arrivals.size() - 1)
            .skip(1)
            .mapToLong(each -> each.chunk.pairs().length)
            .sum();
    assertThat(bytes / seconds).isLessThanOrEqualTo(1.01 * BYTES_PER_SECOND_MAX);
  }
}
