package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Administration;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.tools.gameday.disk.CrashLoss;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(Silence.class)
@Tag("extended")
class SnapshotRequestTest {
  private final RecoverableRegion region = new RecoverableRegion(1);
  private final Calls calls = region.calls;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void snapshotFromAClockThatWasAheadFulfilsNoLaterRequest(boolean restarts) {
    region.put(20);
    calls.region.clockError(RecoverableRegion.HOUR_MICROS);
    calls.sleep(4 * SECOND);
    calls.ok("SplitPartition", Calls.named("tab"));
    calls.sleep(20 * SECOND);
    calls.region.clockError(0);
    calls.sleep(20 * SECOND);
    List<String> before = region.archive.names("/snapshots/");

    long request = calls.ok("SnapshotArchive", "{}").integer("request");
    if (restarts) {
      calls.region.nodes().forEach(node -> node.losePower(CrashLoss.EVERYTHING, SECOND));
    }
    calls.until(
        "DescribeArchive", "{}", each -> each.isOk() && each.integer("snapshotsUpTo") >= request);

    assertNewSnapshots(3, before);
  }

  @Test
  void requestIsConfirmedWhileOtherSnapshotsAreAlwaysDue() {
    region.delayArchive(".*snapshot.*", 300);
    for (int i = 0; i < 6; i++) {
      calls.create("hot" + i);
      overwrite("hot" + i);
    }
    calls.sleep(5 * SECOND);
    List<String> before = region.archive.names("/snapshots/");

    requestSnapshots();

    assertNewSnapshots(2, before);
  }

  /// Keeps making a partition's log longer than its items.
  private void overwrite(String table) {
    calls.send(
        calls.anyProcess(),
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'a'},'v':{'S':'%s'}}}"
            .formatted(table, "v".repeat(9_000)),
        _ -> calls.simulator.after(200 * Calls.MILLI, "overwrite", () -> overwrite(table)));
  }

  private void requestSnapshots() {
    new Administration(calls, calls.simulator.stream("admin"))
        .request("SnapshotArchive", "snapshotsUpTo");
  }

  private void assertNewSnapshots(int partitions, List<String> before) {
    assertThat(Calls.members(calls.ok("ListPartitions", Calls.named("tab")), "partition"))
        .hasSize(partitions)
        .allSatisfy(group -> {
          String directory = "/snapshots/%016x/".formatted(Long.parseLong(group));
          assertThat(region.archive.names(directory).getLast()).isNotIn(before);
        });
  }
}
