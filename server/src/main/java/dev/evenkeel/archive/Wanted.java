package dev.evenkeel.archive;

import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Split;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Describes what must be archived for a table.
///
/// @param sinceMicros the start of the archived period, in µs since the epoch
/// @param ends whether the table is being deleted
record Wanted(Partitioning table, long sinceMicros, boolean ends) {
  /// Maximum delay before a split is recorded in the catalogue, unless the region was down.
  private static final long NOTED_WITHIN_MICROS = 60_000_000;

  private static final long YOUNG_MICROS = 600_000_000;

  /// Whether the group was created by splitting an archived group.
  boolean hasParent(long group) {
    return bornMicros(group) > sinceMicros;
  }

  /// Whether the group was split from an archived group so recently that the region already had its
  /// archive.
  boolean isYoungChild(long group, long nowMicros) {
    return hasParent(group) && nowMicros - bornMicros(group) < YOUNG_MICROS;
  }

  /// Returns the time up to which the group is known not to have existed.
  long absentUntil(long group) {
    return Math.max(0, bornMicros(group) - NOTED_WITHIN_MICROS);
  }

  private long bornMicros(long group) {
    @Nullable Split origin = table.origin(group);
    return origin == null ? 0 : TimeUnit.MILLISECONDS.toMicros(origin.millis());
  }
}
