package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("extended")
class PowerFailureTest {
  private final ArchivedRegion region = new ArchivedRegion(1);
  private final Calls calls = region.calls;

  /// The followers choose the entries, so the leader applies them before its own log has them.
  @Test
  void aLeaderWithASlowLogCostsNoReplicaItsLog() {
    long group =
        Long.parseLong(Calls.member(calls.ok("ListPartitions", Calls.named("tab")), "partition"));
    for (int round = 0; round < 20; round++) {
      ZonedNode leader = Objects.requireNonNull(calls.region.leader(group));
      leader.machine().slow(true);
      for (int i = 0; i < 6; i++) {
        calls.ok("PutItem", "{'TableName':'tab','Item':{'p':{'S':'%d-%d'}}}".formatted(round, i));
      }
      // The leader returns first, so that it is elected again.
      for (ZonedNode node : calls.region.nodes()) {
        node.losePower(CrashLoss.EVERYTHING, node == leader ? SECOND : 2 * SECOND);
      }
      leader.machine().slow(false);
      calls.await(calls.region::serves);
      region.put("after-" + round, 2);
    }

    assertThat(region.verify()).contains("\"findings\":[]");
    assertThat(calls.region.telemetry().probes().count("replica.restored"))
        .as("the replicas that were copied")
        .isZero();
  }
}
