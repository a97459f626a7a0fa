package dev.evenkeel.data.model;

import java.util.Comparator;
import java.util.List;

/// The times to which a table can be restored from the archive, in epoch microseconds.
///
/// @param latest the time up to which all partitions are archived; 0 if a partition is missing
///   entirely
/// @param gaps the intervals before `latest` that are missing from the archive, sorted by start
///   time
public record RecoveryWindow(long latest, List<Span> gaps) {
  public static final RecoveryWindow NONE = new RecoveryWindow(0, List.of());

  /// A clock that is set back by more than this makes the repeated times ambiguous. A smaller step
  /// counts as clock skew.
  public static final long CLOCK_STEP_MAX = 5_000_000;

  /// An open interval, which excludes both endpoints.
  public record Span(long from, long to) {}

  public RecoveryWindow {
    gaps = gaps.stream().sorted(Comparator.comparingLong(Span::from)).toList();
  }

  /// Returns the earliest time at or after `micros` that is not in a gap.
  public long from(long micros) {
    long found = micros;
    for (Span gap : gaps) {
      found = gap.from < found ? Math.max(found, gap.to) : found;
    }
    return found;
  }

  /// Returns the latest time at or before `micros` that is not in a gap.
  public long upTo(long micros) {
    long found = micros;
    for (Span gap : gaps.reversed()) {
      found = gap.to > found ? Math.min(found, gap.from) : found;
    }
    return found;
  }

  /// Returns the end of the last gap before `micros`, or 0 if there is none.
  public long continuousSince(long micros) {
    return gaps.stream()
        .filter(gap -> gap.to <= micros && gap.to - 1 > gap.from)
        .mapToLong(Span::to)
        .max()
        .orElse(0);
  }

  public boolean isInGap(long micros) {
    return from(micros) != micros;
  }

  /// Whether the archive has recorded the end of the table's log.
  public boolean hasEnd() {
    return isInGap(Long.MAX_VALUE - 1);
  }
}
