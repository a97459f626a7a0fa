package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Describes what must be archived for a table.
///
/// @param sinceMicros the start of the archived period, in µs since the epoch
/// @param isDeleting whether the table is being deleted
record ArchiveRequirement(Partitioning table, long sinceMicros, boolean isDeleting) {
  /// Maximum delay before a split is recorded in the catalogue, unless the region was down.
  private static final long RECORDING_DELAY_MICROS = 60_000_000;

  private static final long RECENT_MICROS = 600_000_000;

  /// Whether the group was created by splitting an archived group.
  boolean hasParent(long group) {
    return createdMicros(group) > sinceMicros;
  }

  /// Whether the group was split from an archived group so recently that the region already had its
  /// archive.
  boolean isRecentChild(long group, long nowMicros) {
    return hasParent(group) && nowMicros - createdMicros(group) < RECENT_MICROS;
  }

  /// Returns the time up to which the group is known not to have existed.
  long absentUntil(long group) {
    return Math.max(0, createdMicros(group) - RECORDING_DELAY_MICROS);
  }

  private long createdMicros(long group) {
    @Nullable Split origin = table.origin(group);
    return origin == null ? 0 : TimeUnit.MILLISECONDS.toMicros(origin.millis());
  }
}
