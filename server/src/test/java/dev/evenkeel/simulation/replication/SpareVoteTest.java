package dev.evenkeel.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.OneGroup;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A follower that the quorum does not need defers its syncs, and clients cannot tell.
@ExtendWith(Silence.class)
class SpareVoteTest {
  private static final long MILLI = OneGroup.SECOND / 1_000;
  private static final int WRITES = 200;

  private final OneGroup group = new OneGroup(60 * OneGroup.SECOND);
  private ZonedNode leader;
  private List<ZonedNode> followers;

  @BeforeEach
  void start() {
    group.start(0);
    group.calls.sleep(2 * OneGroup.SECOND);
    leader = Objects.requireNonNull(group.leader());
    followers = group.region.nodes().stream().filter(node -> node != leader).toList();
    group.region.network().everyWire(wire -> wire.hiccups(0, 0));
  }

  /// Returns the duration of the slowest write.
  private long write(int count) {
    long slowest = 0;
    for (int sort = 1; sort <= count; sort++) {
      long start = group.simulator.nowNanos();
      OneGroup.assertOk(group.put(leader, sort));
      slowest = Math.max(slowest, group.simulator.nowNanos() - start);
    }
    return slowest;
  }

  @Test
  void consecutiveWritesShareTheThirdSync() {
    Counter syncs = group.region.telemetry().counter("wal.batches", "");
    long before = syncs.value();
    write(WRITES);
    assertThat(syncs.value() - before).isBetween(2L * WRITES, (long) (2.7 * WRITES));
  }

  @Test
  void eitherFollowerTakesOverAtOnceAndHasAllAcknowledgedWrites() {
    for (ZonedNode lost : followers) {
      write(WRITES);
      lost.stop();
      assertThat(write(20)).isLessThan(15 * MILLI);
      lost.resume(false);
      group.calls.sleep(2 * OneGroup.SECOND);
      leader = Objects.requireNonNull(group.leader());
    }
    OneGroup.assertOk(group.put(leader, WRITES + 1));
    group.region.nodes().forEach(ZonedNode::stop);
    List<ZonedNode> others = group.region.nodes().stream().filter(node -> node != leader).toList();
    leader.resume(false);
    others.getFirst().resume(false);
    group.calls.await(() -> group.leader() != null && group.leader().serves());
    ClientResponse read = group.get(Objects.requireNonNull(group.leader()), WRITES + 1);
    assertThat(read.body()).contains("\"" + (WRITES + 1) + "\"");
  }
}
