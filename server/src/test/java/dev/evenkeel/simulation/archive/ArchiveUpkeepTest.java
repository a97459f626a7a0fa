package dev.evenkeel.simulation.archive;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.ZonedRegion;
import dev.evenkeel.simulation.control.Calls;
import dev.evenkeel.simulation.fault.ObservedObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Tests that the archive stays consistent with the stored data and does not grow without bound.
@ExtendWith(Silence.class)
@Tag("extended")
class ArchiveUpkeepTest {
  private static final int KEYS = 50;
  private static final int ROUNDS = 12;

  private int written;

  private void write(Calls region, int count) {
    for (int i = 0; i < count; i++) {
      region.ok(
          "PutItem",
          """
          {"TableName":"tab","Item":{"p":{"S":"%d"},"v":{"S":"%s"}}}\
          """
              .formatted(written % KEYS, "x".repeat(100 + written % 7)));
      written++;
    }
  }

  /// Each write ends up in a log object of its own, and all together are far too small for a
  /// snapshot.
  @Test
  @Tag("slow")
  @Tag("long")
  void logObjectsOfAQuietTableStayBounded() {
    ObservedObjects archive = new ObservedObjects();
    ArchiveOptions.Timing timing = ZonedRegion.ARCHIVED.timing();
    Calls region =
        Calls.start(
            7,
            1,
            1,
            each -> {
              each.archiveAll(archive);
              each.archiveOptions(new ArchiveOptions(true, timing, 256 << 20, 1 << 20));
            });
    region.create("tab");

    // A group takes a snapshot after about 256 objects, and adds some more until the earlier ones
    // are deleted. Without snapshots, the table would reach over 500.
    for (int i = 0; i < 400; i++) {
      write(region, 1);
      region.sleep(3 * Calls.SECOND);
      Map<String, Long> objectsByGroup =
          archive.names("/log/").stream()
              .collect(groupingBy(name -> name.substring(0, name.lastIndexOf('/')), counting()));
      assertThat(objectsByGroup.values()).isNotEmpty().allMatch(count -> count < 370);
    }
  }

  /// The cleaner deletes objects that were still needed when the audit's pass began.
  @Test
  void slowAuditDoesNotReportExpiredObjects() {
    ObservedObjects archive = new ObservedObjects();
    Calls region = Calls.start(7, 1, 1, each -> each.archiveAll(archive));
    region.create("tab");
    archive.delay(region.simulator, "audit.*", 3 * Calls.SECOND / 2);

    for (int round = 0; round < 80; round++) {
      write(region, 40);
      region.sleep(5 * Calls.SECOND);
    }

    assertThat(region.region.telemetry().probes().counts())
        .containsKey("archive.audited")
        .doesNotContainKeys("archive.fault-audit", "archive.fault-gap");
  }

  @Test
  void archiveStaysBoundedAndMatchesStoredData() {
    MemoryObjectStore archive = new MemoryObjectStore();
    Calls region = Calls.start(7, 3, 2, each -> each.archiveAll(archive));
    region.create("tab");
    List<Long> sizes = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      write(region, 200);
      if (round == 2) {
        region.ok("SplitPartition", "{\"TableName\":\"tab\"}");
      }
      region.sleep(5 * Calls.SECOND);
      sizes.add(archive.bytes());
    }
    assertThat(sizes.getLast()).as("sizes %s", sizes).isLessThan(2 * sizes.get(ROUNDS / 2));
    assertThat(region.region.telemetry().probes().counts())
        .containsKeys("archive.rehearsed", "archive.audited", "archive.compacted");
    assertThat(region.region.telemetry().probes().counts())
        .doesNotContainKeys(
            "archive.fault-rehearsal",
            "archive.fault-mismatch",
            "archive.fault-gap",
            "archive.fault-audit",
            "archive.fault-timeline");
    region.ok("DeleteTable", "{\"TableName\":\"tab\"}");
    long before = archive.bytes();
    region.sleep(60 * Calls.SECOND);
    assertThat(archive.bytes()).isLessThan(before / 2);
  }
}
