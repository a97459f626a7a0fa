package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.cluster.message.ReplicaMessage.ReplicaRequest;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.simulation.control.Administration;
import dev.evenkeel.simulation.control.Calls;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests which writes a point-in-time restore includes.
@ExtendWith(Silence.class)
@Tag("extended")
class RestoredStateTest {
  private static final long NO_SUCH_GROUP = 1_000_000;

  private final RecoverableRegion region = new RecoverableRegion(1);
  private final Calls calls = region.calls;

  @Test
  void omitsTheWritesOfALaterSnapshot() {
    long time = region.quietTime();
    region.put(8);
    new Administration(calls, calls.simulator.stream("admin"))
        .request("SnapshotArchive", "snapshotsUpTo");

    assertThat(region.restore(time)).containsExactly("k0");
  }

  @Test
  void includesTheWritesOfALeaderWhoseClockIsAhead() {
    for (ZonedNode node : calls.region.nodes()) {
      node.machine().jumpClock(RecoverableRegion.HOUR_MICROS);
      calls.sleep(SECOND);
      region.put(8);
      node.machine().jumpClock(-RecoverableRegion.HOUR_MICROS);
      calls.sleep(SECOND);
    }
    long time = region.quietTime();
    calls.sleep(4 * SECOND);

    assertThat(region.restore(time)).isEqualTo(region.written);
  }

  /// Only the ledger, which has been split, shows that these transactions have committed.
  @Test
  void includesCommittedTransactionsThatStillHoldLocks() {
    calls.region.join("b");
    ZonedNode router = calls.region.join("");
    calls.sleep(35 * SECOND);
    // Without the log of the ledger's first partition, a restore must know its splits.
    calls.ok(
        "DeleteExpiredData",
        "{'Code':'%s'}".formatted(Calls.member(calls.ok("DescribeExpiredData", "{}"), "code")));
    calls.sleep(6 * SECOND);
    calls.region.whenReceived(message ->
        message instanceof ReplicaRequest(Request.Finish(_, var id, var commits, var micros))
            ? new ReplicaRequest(new Request.Finish(NO_SUCH_GROUP, id, commits, micros))
            : message);
    String put = "{'Put':{'TableName':'tab','Item':{'p':{'S':'%s%d'}}}}";
    for (int i = 0; i < 24; i++) {
      String actions = put.formatted("a", i) + "," + put.formatted("b", i);
      calls.send(router, "TransactWriteItems", "{'TransactItems':[" + actions + "]}", _ -> {});
      region.written.addAll(Set.of("a" + i, "b" + i));
    }
    calls.sleep(SECOND / 10);

    assertThat(region.restoreLatest()).isEqualTo(region.written);
  }
}
