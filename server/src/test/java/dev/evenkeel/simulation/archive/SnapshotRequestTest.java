package dev.evenkeel.simulation.archive;

import static dev.evenkeel.simulation.control.Calls.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.simulation.Silence;
import dev.evenkeel.simulation.control.Calls;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Silence.class)
@Tag("extended")
class SnapshotRequestTest {
  private final RecoverableRegion region = new RecoverableRegion(1);
  private final Calls calls = region.calls;

  @Test
  void snapshotFromAClockThatWasAheadFulfilsNoLaterRequest() {
    region.put(20);
    calls.region.clockError(RecoverableRegion.HOUR_MICROS);
    calls.sleep(4 * SECOND);
    calls.ok("SplitPartition", Calls.named("tab"));
    calls.sleep(20 * SECOND);
    calls.region.clockError(0);
    calls.sleep(20 * SECOND);
    List<String> before = region.archive.names("/snapshots/");

    long request = calls.ok("SnapshotArchive", "{}").integer("request");
    calls.until(
        "DescribeArchive", "{}", each -> each.isOk() && each.integer("snapshotsUpTo") >= request);

    assertThat(Calls.members(calls.ok("ListPartitions", Calls.named("tab")), "partition"))
        .hasSize(3)
        .allSatisfy(group -> {
          String directory = "/snapshots/%016x/".formatted(Long.parseLong(group));
          assertThat(region.archive.names(directory).getLast()).isNotIn(before);
        });
  }
}
