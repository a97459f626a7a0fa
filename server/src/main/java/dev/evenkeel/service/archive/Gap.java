package dev.evenkeel.service.archive;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// A time range to which a partition cannot be restored because its log is not in the archive. Gaps
/// occur before archiving started, during a long archive outage, and after the log's end. Stored as
/// an empty object whose name holds all fields. Times are in µs since the epoch.
///
/// @param slot the last slot before the gap, or 0 if there is none
/// @param from the last restorable time before the gap
/// @param to the first restorable time after the gap, which is that of a snapshot, or [#OPEN]
record Gap(long group, long slot, long from, long to) {
  /// Marks a gap without an end: the group has ended, so no snapshot follows.
  static final long OPEN = Long.MAX_VALUE;

  /// The group of a gap that applies to all groups, because the region clock has shown its times
  /// twice; see [ClockSteps]. Earlier releases ignore such a gap.
  static final long CLOCK = Long.MAX_VALUE;

  /// The group of a period that the region clock has skipped, because it was set forward or the
  /// region was down. Such times can be restored, but [LostRegion] warns about them.
  static final long SKIPPED = CLOCK - 1;

  private static final int NAME_FIELDS = 4;

  static List<Gap> all(RegionArchive archive) throws IOException {
    List<Gap> all = new ArrayList<>();
    for (long[] numbers :
        Listing.numbers(archive.objects(), archive.layout().gaps(), NAME_FIELDS)) {
      all.add(new Gap(numbers[0], numbers[1], numbers[2], numbers[3]));
    }
    return all;
  }

  /// Returns the gaps that end a log, by group.
  static Map<Long, List<Gap>> ends(RegionArchive archive) throws IOException {
    return all(archive).stream()
        .filter(gap -> gap.to == OPEN)
        .collect(Collectors.groupingBy(Gap::group));
  }

  /// Whether a group's log reaches its end. An audit records damage as an earlier end.
  static boolean isIntactEnd(List<Gap> gaps) {
    List<Long> ends =
        gaps.stream().filter(gap -> gap.to == OPEN).map(Gap::slot).distinct().toList();
    return ends.size() == 1 && ends.getFirst() > 0;
  }

  /// Joins those of a group's gaps that overlap. Each node records a clock's step separately.
  static List<Gap> merged(List<Gap> gaps) {
    List<Gap> merged = new ArrayList<>();
    for (Gap gap : gaps.stream().sorted(Comparator.comparingLong(Gap::from)).toList()) {
      Gap first = !merged.isEmpty() && gap.from < merged.getLast().to ? merged.removeLast() : gap;
      merged.add(new Gap(first.group, first.slot, first.from, Math.max(first.to, gap.to)));
    }
    return merged;
  }

  /// Whether this is about the region clock, and not about one group.
  boolean isRegional() {
    return group >= SKIPPED;
  }

  boolean contains(long micros) {
    return from < micros && micros < to;
  }

  boolean isWithin(Gap other) {
    return other.from <= from && to <= other.to;
  }

  /// Describes a gap that has an end.
  String describe() {
    return "times from "
        + Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(from))
        + " to "
        + Instant.ofEpochSecond(TimeUnit.MICROSECONDS.toSeconds(to) + 1)
        + " cannot be restored, because "
        + (group == CLOCK
            ? "the cluster's clock was set back"
            : "the archive is missing the log of partition " + group + " after slot " + slot);
  }

  String name(ArchiveLayout layout) {
    return layout.gaps() + ArchiveLayout.joined(group, slot, from, to);
  }

  void write(RegionArchive archive) throws IOException {
    archive.objects().put(name(archive.layout()), new byte[0]);
  }
}
