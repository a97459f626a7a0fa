package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.admin.ForkNotice;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.SimulatedFork;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that a copy of a cluster never mixes its history with the original's.
@ExtendWith(Silence.class)
@Tag("extended")
class TimelineTest {
  private final ArchivedRegion original = new ArchivedRegion(1);
  private final ArchivedRegion copy = new ArchivedRegion(1);

  /// Starts the copy on the original's archive, at a later time and with other random numbers.
  private void startCopy() {
    copy.archive.objects = original.archive.objects;
    copy.archive.isUnreachable = true;
    copy.start();
    copy.stop();
    copy.calls.sleep(
        original.calls.simulator.nowNanos() - copy.calls.simulator.nowNanos() + SECOND);
    copy.archive.isUnreachable = false;
    copy.calls.region.nodes().forEach(node -> node.resume(false));
    SimulatedFork.runOnceStopped(copy.calls, ForkNotice.Way.PUT_BACK);
  }

  @Test
  void copyThatIsPutBackRestoresItsOwnHistory() {
    original.stop();
    copy.stop();
    original.start();
    original.put("abandoned", 50);
    // The latest restorable time trails the archive by the ledger's lookahead and the clock skew.
    original.calls.sleep(2 * SECOND);
    long undone = original.now();
    String abandoned = original.calls.items("tab");
    String timeline =
        original
            .calls
            .ok("DescribeArchive", "{}")
            .body()
            .replaceAll(".*\"timeline\":\"(\\w+)\".*", "$1");
    original.stop();

    startCopy();
    copy.put("kept", 80);

    copy.assertRestoresLatest("restored");
    assertThat(
            copy.calls
                .once("RestoreTableToPointInTime", Calls.asOf("tab", "undone", undone))
                .error())
        .isEqualTo("InvalidRestoreTimeException");
    assertThat(copy.calls.ok("DescribeArchive", "{}").body()).doesNotContain(timeline);
    assertThat(copy.faults("mismatch")).isZero();
    assertThat(copy.verify()).contains("\"findings\":[]");
    Calls other = Calls.start(2, 3, 2, region -> region.archiveAll(copy.archive.objects));
    other.ok("RestoreRegion", "{\"Region\":\"%s\"}".formatted(timeline));
    other.awaitActive("tab");
    assertThat(other.items("tab")).isEqualTo(abandoned);
  }

  @Test
  void tableThatWasDeletedUnderAWrongClockIsNoGapInALaterTimeline() {
    for (ArchivedRegion each : List.of(original, copy)) {
      each.calls.region.clockError(RecoverableRegion.HOUR_MICROS);
      each.stop();
      each.start();
      each.calls.create("gone");
      each.calls.recovery("gone", true);
      each.put("ahead", 10);
      each.calls.delete("gone");
      each.calls.region.clockError(0);
      each.put("corrected", 10);
      each.stop();
    }
    original.start();
    original.put("abandoned", 50);
    original.stop();

    startCopy();
    copy.put("kept", 80);

    assertThat(copy.verify()).contains("clock was set back").doesNotContain("deleted table");
  }

  @Test
  void cloneLeaksNothingIntoTheOriginal() {
    original.stop();
    copy.stop();
    original.start();
    original.put("production", 5);

    startCopy();
    copy.put("test", 30);
    original.put("more", 5);

    original.assertRestoresLatest("restored");
    copy.assertRestoresLatest("restored");
    assertThat(original.faults("timeline")).isZero();
    assertThat(original.verify()).contains("\"findings\":[]");
  }

  @Test
  void copyOfARunningClusterStopsAtTheLaterEntries() {
    copy.stop();
    original.put("abandoned", 50);
    original.stop();
    // Until the new timeline begins, the archive does differ from the copy's data.
    copy.calls.region.expectFindings();

    startCopy();
    copy.put("kept", 80);

    copy.assertRestoresLatest("restored");
  }

  @Test
  void restartsAndLostDisksKeepTheTimeline() {
    long before = original.now();
    String items = original.calls.items("tab");
    for (int i = 0; i < 6; i++) {
      original.stop();
      original.start();
      original.calls.sleep(SECOND);
    }
    original.calls.region.nodes().iterator().next().loseDisk();
    original.put("later", 5);

    original.calls.restore("tab", "restored", before);

    assertThat(original.calls.items("restored")).isEqualTo(items);
    assertThat(original.faults("timeline")).isZero();
  }
}
