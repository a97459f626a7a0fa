package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.telemetry.CallTimer;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.invariant.ReplicasAgree;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests a consistent read that takes longer than the lease under which it began.
@ExtendWith(Silence.class)
@Tag("extended")
class LeaseReadTest {
  private static final long GROUP = 2;

  private final Simulator simulator = new Simulator(1).limitWaits(30 * SECOND);
  private final ZonedRegion region = new ZonedRegion(simulator, 3);
  private final List<ReadOutcome> outcomes = new ArrayList<>();

  private ZonedNode start() {
    region.start();
    simulator.await(region::serves);
    region.call("CreateTable", Session.creation(Session.TABLE), _ -> {});
    ReplicasAgree agreement = new ReplicasAgree(region);
    simulator.await(() -> region.leader(GROUP) != null && agreement.isQuiescent());
    return Objects.requireNonNull(region.leader(GROUP));
  }

  /// The read blocks on a hung disk while another leader is elected, so this replica's data may no
  /// longer be valid.
  @Test
  void readThatOutlivesItsLeaseIsRejected() {
    ZonedNode leader = start();
    read(leader);
    region.network().isolate(leader.number());
    simulator.await(() -> region.leader(GROUP) != null && region.leader(GROUP) != leader);
    assertThat(outcomes).isEmpty();
    leader.machine().hangReads(false);
    simulator.await(() -> !outcomes.isEmpty());
    assertThat(outcomes).hasOnlyElementsOfType(NotLeader.class);
  }

  @Test
  void readAfterTheLeaseHasExpiredIsRejected() {
    ZonedNode leader = start();
    StorageReplica replica =
        Objects.requireNonNull(Objects.requireNonNull(leader.storage()).replica(GROUP));
    region.network().isolate(leader.number());
    simulator.await(() -> !replica.serves());
    read(leader);
    leader.machine().hangReads(false);
    simulator.await(() -> !outcomes.isEmpty());
    assertThat(outcomes).singleElement().isInstanceOf(NotLeader.class);
  }

  @Test
  void readThatEndsWithinItsLeaseSucceeds() {
    ZonedNode leader = start();
    read(leader);
    leader.machine().hangReads(false);
    simulator.await(() -> !outcomes.isEmpty());
    assertThat(outcomes).containsExactly(new ReadOutcome.Item(null));
  }

  private void read(ZonedNode leader) {
    leader.machine().store().cold(1);
    leader.machine().hangReads(true);
    StorageReplica replica =
        Objects.requireNonNull(Objects.requireNonNull(leader.storage()).replica(GROUP));
    byte[] key = StoredKeys.item(GROUP, new AttributeValue.S("a"), new AttributeValue.S("b"));
    replica.read(key, true, CallTimer.NONE, outcomes::add);
  }
}
