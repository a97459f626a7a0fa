package dev.evenkeel.engine.wal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests the slot-to-location index against a sorted map.
class SlotOffsetsTest {
  private static final int BYTES_PER_RECORD_MAX = 24;

  @Test
  void locationEncodesSegmentAndPosition() {
    int highest = Integer.MAX_VALUE & -RecordFormat.ALIGNMENT;
    long location = SlotOffsets.location(1L << 34, highest);
    assertThat(SlotOffsets.segment(location)).isEqualTo(1L << 34);
    assertThat(SlotOffsets.position(location)).isEqualTo(highest);
  }

  @Test
  void equalsASortedMap() {
    for (int seed = 0; seed < 40; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      SlotOffsets offsets = new SlotOffsets();
      TreeMap<Long, Long> expected = new TreeMap<>();
      for (int step = 0; step < 300; step++) {
        change(offsets, expected, random, step);
        assertThat(offsets.size()).isEqualTo(expected.size());
        assertSame(offsets.run(0, Long.MAX_VALUE, Integer.MAX_VALUE), expected, seed);
      }
    }
  }

  private static void change(
      SlotOffsets offsets, NavigableMap<Long, Long> expected, SplittableRandom random, int step) {
    long slot = (long) step / 2 + random.nextInt(20);
    switch (random.nextInt(20)) {
      case 0 -> {
        offsets.release(slot - 10);
        expected.headMap(slot - 10, true).clear();
      }
      case 1 -> {
        long segment = step / 30;
        offsets.releaseBefore(segment);
        expected.values().removeIf(location -> SlotOffsets.segment(location) < segment);
      }
      default -> {
        long location = SlotOffsets.location(step / 10, step * 8);
        offsets.put(slot, location);
        expected.put(slot, location);
      }
    }
  }

  /// Asserts that the run equals the map's leading entries that share a segment.
  private static void assertSame(SlotOffsets.Run run, NavigableMap<Long, Long> expected, int seed) {
    int i = 0;
    for (var each : expected.entrySet()) {
      if (i == run.size()) {
        assertThat(SlotOffsets.segment(each.getValue()))
            .as("seed %d", seed)
            .isNotEqualTo(SlotOffsets.segment(run.location(0)));
        return;
      }
      assertThat(run.slot(i)).as("seed %d", seed).isEqualTo(each.getKey());
      assertThat(run.location(i)).as("seed %d", seed).isEqualTo(each.getValue());
      i++;
    }
    assertThat(i).isEqualTo(run.size());
  }

  @Test
  void memoryPerRecordIsBounded() {
    SlotOffsets offsets = new SlotOffsets();
    for (int slot = 1; slot <= 100_000; slot++) {
      offsets.put(slot, slot);
      if (slot >= 100) {
        assertThat(2L * Long.BYTES * offsets.capacity())
            .isLessThanOrEqualTo((long) BYTES_PER_RECORD_MAX * slot);
      }
    }
    offsets.release(99_990);
    assertThat(offsets.capacity()).isLessThan(20);
  }
}
