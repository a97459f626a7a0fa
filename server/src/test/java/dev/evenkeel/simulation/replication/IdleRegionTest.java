package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.message.ReplicaMessage;
import dev.evenkeel.engine.paxos.Options;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that idle nodes wake up only when necessary.
@ExtendWith(Silence.class)
@Tag("extended")
class IdleRegionTest {
  private static final int NODES = 3;

  /// The other timers per second and node: ten checks of free disk space, two index polls, three
  /// scrub polls, a ping on each of two connections, and call timeouts.
  private static final int OTHER_TIMERS = 21;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);

  private void becomeIdle() {
    group.start(1);
    group.calls.sleep(10 * OneGroup.SECOND);
  }

  @Test
  void anIdleNodeWakesUpForHeartbeats() {
    group.region.storage(StorageOptions.DEFAULT);
    group.region.scrubOptions(ZonedRegion.DAILY_SCRUB);
    becomeIdle();
    long before = timers();
    group.calls.sleep(10 * OneGroup.SECOND);
    double eachSecond = (timers() - before) / 10.0 / NODES;
    double heartbeats = (double) OneGroup.SECOND / Options.DEFAULT.heartbeat().toNanos();
    assertThat(eachSecond).isBetween(heartbeats, heartbeats + OTHER_TIMERS);
  }

  /// Without a limit, a round of 30 seconds would reconcile 10 replicas per second on each node.
  @Test
  void manyIdleGroupsSendALimitedNumberOfMessages() {
    Calls calls =
        Calls.start(
            1,
            NODES,
            300,
            region -> {
              region.storage(StorageOptions.DEFAULT);
              region.scrubOptions(ZonedRegion.DAILY_SCRUB);
            });
    calls.create("tab", "");
    calls.sleep(10 * OneGroup.SECOND);
    long[] messages = new long[1];
    calls.region.whenReceived(message -> {
      if (message instanceof ReplicaMessage.Protocol(long id, _) && !ReservedGroups.has(id)) {
        messages[0]++;
      }
      return message;
    });

    calls.sleep(30 * OneGroup.SECOND);

    // At each heartbeat, one replica exchanges two messages with two peers.
    assertThat(messages[0] / 30.0 / NODES).as("messages per second and node").isBetween(10.0, 14.0);
  }

  private long timers() {
    return group.region.nodes().stream().mapToLong(node -> node.machine().timers()).sum();
  }

  /// With no requests arriving, lease expiry is the only sign that the leader is gone.
  @Test
  void anIdleGroupFindsAnotherLeaderAtTheEndOfTheLease() {
    becomeIdle();
    ZonedNode leader = Objects.requireNonNull(group.leader());
    group.region.network().isolate(leader.number());
    long startNanos = group.simulator.nowNanos();
    group.calls.await(() -> group.leader() != null && group.leader() != leader);
    assertThat(group.simulator.nowNanos() - startNanos)
        .isLessThan(ZonedRegion.leaseNanos() + OneGroup.SECOND / 2);
  }

  /// The peers learn of the leader's new incarnation before the old one's lease expires.
  @Test
  void restartOfALeaderEndsItsPreviousLease() {
    becomeIdle();
    ZonedNode leader = Objects.requireNonNull(group.leader());
    int incarnation = leader.machine().incarnations();
    leader.machine().kill();
    group.calls.await(
        () -> leader.machine().incarnations() > incarnation && leader.storage() != null);
    long startNanos = group.simulator.nowNanos();
    group.calls.await(() -> group.leader() != null);
    assertThat(group.simulator.nowNanos() - startNanos).isLessThan(OneGroup.SECOND / 2);
  }
}
