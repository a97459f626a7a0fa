package dev.evenkeel.control.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.telemetry.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class WindowRecordTest {
  private static final Series READS = new Series("orders", Source.SERVER, false);

  private static WindowSegment segment(int node, int version, boolean isFinal) {
    Tally tally = Tally.of(version * 1_000_000_000L, "", false, 1);
    return new WindowSegment(
        node, "node " + node, 7, version, isFinal, new TreeMap<>(Map.of(READS, tally)));
  }

  @Test
  void anyOrderAndRepetitionOfSegmentsGivesTheSameRecord() throws IOException {
    List<WindowSegment> versions =
        List.of(
            segment(1, 1, false),
            segment(1, 2, false),
            segment(1, 3, true),
            segment(2, 1, false),
            segment(2, 4, false));
    List<WindowSegment> twice = new ArrayList<>(versions);
    twice.addAll(versions);
    Random random = new Random(1);
    for (int round = 0; round < 100; round++) {
      Collections.shuffle(twice, random);
      WindowRecord record =
          WindowRecord.EMPTY.expecting(new TreeSet<>(List.of("node 1", "node 2", "node 3")));
      for (WindowSegment segment : twice) {
        record = WindowRecord.decode(record.with(segment).encode());
      }

      assertThat(record.tallies().getOrDefault(READS, Tally.NONE).requests())
          .isEqualTo(7_000_000_000L);
      assertThat(record.missing(4)).containsExactly("node 3");
      assertThat(record.missing(5)).containsExactly("node 2", "node 3");
    }
  }
}
