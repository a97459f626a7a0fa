package dev.evenkeel.simulation.replication;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.Simulator;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.workload.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/// Suspends a leader's machine for longer than its lease, so that it wakes up to queued reads. Its
/// clocks either kept running or were frozen in the meantime.
@ExtendWith(Silence.class)
@Tag("extended")
class SuspendedLeaderTest {
  private static final long GROUP = 2;
  private static final int LEASES = 20;
  private static final String READ =
      """
      {"TableName":"%s","ConsistentRead":true,"Key":{"pk":{"S":"a"},"sk":{"S":"b"}}}\
      """
          .formatted(Session.TABLE);
  private static final int SEEDS = 5;

  /// The number of reads queued for the suspended leader.
  private static final int READS = 20;

  /// In about one seed in twenty, the reads use a tunnel whose carrier is then replaced.
  @RepeatedTest(40)
  void pausedLeaderServesNoStaleReads(RepetitionInfo seed) {
    Simulator simulator = new Simulator(seed.getCurrentRepetition());
    ZonedRegion region = region(simulator);
    ZonedNode leader = Objects.requireNonNull(region.leader(GROUP));
    put(simulator, region, leader, "old");
    leader.machine().pause(LEASES * ZonedRegion.leaseNanos());
    simulator.await(() -> region.leader(GROUP) != null && region.leader(GROUP) != leader);
    put(simulator, region, Objects.requireNonNull(region.leader(GROUP)), "new");
    requireNew(read(simulator, region, leader));
  }

  /// After a VM pause with frozen clocks, the leader's lease still appears valid. Another node
  /// became leader while it was unreachable. It then receives heartbeats, followed by the reads.
  @RepeatedTest(SEEDS)
  void leaderWithFrozenClocksServesNoStaleReads(RepetitionInfo seed) {
    readAfterHeartbeats(seed.getCurrentRepetition(), 0);
  }

  /// The other nodes were suspended earlier and for longer, so their messages appear merely
  /// delayed.
  @RepeatedTest(SEEDS)
  void leaderSuspendedAfterItsPeersServesNoStaleReads(RepetitionInfo seed) {
    readAfterHeartbeats(seed.getCurrentRepetition(), 2 * LEASES);
  }

  /// @param leasesBefore how many lease durations the other nodes' clocks were frozen for
  ///   beforehand
  private static void readAfterHeartbeats(long seed, int leasesBefore) {
    Simulator simulator = new Simulator(seed);
    ZonedRegion region = region(simulator);
    ZonedNode suspended = Objects.requireNonNull(region.leader(GROUP));
    if (leasesBefore > 0) {
      long nanos = leasesBefore * ZonedRegion.leaseNanos();
      long awake = simulator.nowNanos() + nanos + 5 * ZonedRegion.leaseNanos();
      region.nodes().stream()
          .filter(node -> node != suspended)
          .forEach(node -> node.machine().suspend(nanos));
      simulator.await(() -> simulator.nowNanos() - awake > 0 && region.leader(GROUP) == suspended);
    }
    put(simulator, region, suspended, "old");
    suspended.machine().suspend(LEASES * ZonedRegion.leaseNanos());
    region.network().isolate(suspended.number());
    putAtAnother(simulator, region, suspended);
    region.network().heal();
    long healed = simulator.nowNanos();
    simulator.await(() -> simulator.nowNanos() - healed > 2 * SECOND);
    requireNew(read(simulator, region, suspended));
  }

  /// The machine resumes with its wall clock corrected, but receives no messages. Once it has
  /// compared its two clocks, it must stop serving reads, although its old lease still appears
  /// valid.
  @RepeatedTest(SEEDS)
  void leaderWhoseWallClockAdvancedServesNoStaleReads(RepetitionInfo seed) {
    readWhileIsolated(seed.getCurrentRepetition());
  }

  private static void readWhileIsolated(long seed) {
    Simulator simulator = new Simulator(seed);
    ZonedRegion region = region(simulator);
    ZonedNode suspended = Objects.requireNonNull(region.leader(GROUP));
    put(simulator, region, suspended, "old");
    long nanos = LEASES * ZonedRegion.leaseNanos();
    long wakes = simulator.nowNanos() + nanos;
    suspended.machine().suspend(nanos);
    suspended.machine().jumpClock(nanos / 1_000);
    region.network().isolate(suspended.number());
    putAtAnother(simulator, region, suspended);
    simulator.await(() -> simulator.nowNanos() - wakes > ZonedRegion.leaseNanos() / 4);
    assertThat(read(simulator, region, suspended))
        .allSatisfy(response -> assertThat(response.isOk()).isFalse());
  }

  private static void putAtAnother(Simulator simulator, ZonedRegion region, ZonedNode suspended) {
    simulator.await(() -> otherLeader(region, suspended) != null);
    put(simulator, region, Objects.requireNonNull(otherLeader(region, suspended)), "new");
  }

  private static @Nullable ZonedNode otherLeader(ZonedRegion region, ZonedNode suspended) {
    for (ZonedNode node : region.nodes()) {
      StorageNode storage = node.storage();
      StorageReplica replica = storage == null ? null : storage.replica(GROUP);
      if (node != suspended && replica != null && replica.serves()) {
        return node;
      }
    }
    return null;
  }

  private static List<ClientResponse> read(
      Simulator simulator, ZonedRegion region, ZonedNode node) {
    List<ClientResponse> responses = new ArrayList<>();
    for (int i = 0; i < READS; i++) {
      region.call(node, "GetItem", READ, responses::add);
    }
    simulator.await(() -> responses.size() == READS);
    return responses;
  }

  private static void requireNew(List<ClientResponse> responses) {
    assertThat(responses)
        .allSatisfy(response -> {
          assertThat(response.kind()).isEqualTo(ClientResponse.Kind.OK);
          assertThat(response.body()).contains("new");
        });
  }

  private static ZonedRegion region(Simulator simulator) {
    ZonedRegion region = new ZonedRegion(simulator, 4);
    region.start();
    simulator.await(region::serves);
    ZonedNode first = region.nodes().iterator().next();
    boolean[] created = new boolean[1];
    region.call(first, "CreateTable", Session.creation(Session.TABLE), _ -> created[0] = true);
    simulator.await(() -> created[0] && region.leader(GROUP) != null);
    return region;
  }

  private static void put(Simulator simulator, ZonedRegion region, ZonedNode node, String value) {
    boolean[] done = new boolean[1];
    put(region, node, value, done);
    simulator.await(() -> done[0]);
  }

  /// Retries the write until it is acknowledged.
  private static void put(ZonedRegion region, ZonedNode node, String value, boolean[] done) {
    region.call(
        node,
        "PutItem",
        """
        {"TableName":"%s","Item":{"pk":{"S":"a"},"sk":{"S":"b"},"v":{"S":"%s"}}}\
        """
            .formatted(Session.TABLE, value),
        response -> {
          done[0] = response.isOk();
          if (!done[0]) {
            put(region, node, value, done);
          }
        });
  }
}
