package dev.evenkeel.model;

import java.util.Comparator;
import java.util.List;

/// The times of which the archive has a table, µs since 1970.
///
/// @param latest up to when it has all partitions; 0 where it lacks one altogether
/// @param gaps what it lacks before that, by their beginnings
public record RecoveryWindow(long latest, List<Span> gaps) {
  public static final RecoveryWindow NONE = new RecoveryWindow(0, List.of());

  /// The times between two, without these.
  public record Span(long from, long to) {}

  public RecoveryWindow {
    gaps = gaps.stream().sorted(Comparator.comparingLong(Span::from)).toList();
  }

  /// The first time from that one on which lies in no gap.
  public long from(long micros) {
    long found = micros;
    for (Span gap : gaps) {
      found = gap.from < found ? Math.max(found, gap.to) : found;
    }
    return found;
  }

  /// The last time up to that one which lies in no gap.
  public long upTo(long micros) {
    long found = micros;
    for (Span gap : gaps.reversed()) {
      found = gap.to > found ? Math.min(found, gap.from) : found;
    }
    return found;
  }

  public boolean lacks(long micros) {
    return from(micros) != micros;
  }

  /// Whether the archive has recorded the end of the table's log.
  public boolean hasEnd() {
    return lacks(Long.MAX_VALUE - 1);
  }
}
