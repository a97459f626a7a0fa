package dev.evenkeel.api.backup;

import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.RecoveryWindow;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSettings;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// To which times a table can be restored: those that its owner has asked for, as far as the
/// archive has them. Times are µs since 1970.
record RestorableTimes(RecoveryWindow window, long earliest, long now) {
  private static final long MILLI = 1_000;

  /// Some clients give times in whole seconds.
  private static final long SECOND = 1_000_000;

  /// An archive that is no further behind will have a time soon, so a restoration waits for it.
  private static final long BEHIND_MAX = 30 * SECOND;

  /// Blocks.
  static RestorableTimes of(
      Table table, TableSettings.Recovery recovery, BackupOperations.Archive archive) {
    RecoveryWindow window = archive.windows().apply(table);
    long now = archive.time().wallMicros();
    long asked = recovery.earliestMillis(now / MILLI) * MILLI;
    return new RestorableTimes(
        window, Math.clamp(window.from(asked), asked, Math.max(asked, now + SECOND)), now);
  }

  long earliestMillis() {
    return Math.ceilDiv(earliest, MILLI);
  }

  /// What is safe in the archive, whatever becomes of the region.
  long latestMillis() {
    return Math.max(earliestMillis(), window.upTo(window.latest()) / MILLI);
  }

  /// The time to which the table is restored.
  ///
  /// @param chosenMillis null for as late as possible
  /// @param isDeleted whether the table no longer exists
  /// @throws ApiException where it cannot be
  long restored(@Nullable Long chosenMillis, boolean isDeleted) {
    if (window.latest() == 0) {
      throw ApiException.of(
          ApiException.Kind.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "The archive has no first snapshot of the table yet, or cannot be reached");
    }
    // If the archive missed the end of a deleted table, no more of its log will arrive.
    boolean willCatchUp = now - window.latest() <= BEHIND_MAX && (!isDeleted || window.hasEnd());
    long last = Math.max(earliestMillis() * MILLI, willCatchUp ? now : window.latest());
    long time =
        chosenMillis == null ? window.upTo(last) : TimeUnit.MILLISECONDS.toMicros(chosenMillis);
    if (time > last || time < earliest - SECOND) {
      throw ApiException.of(
          ApiException.Kind.INVALID_RESTORE_TIME,
          "The restore time must be between EarliestRestorableDateTime and"
              + " LatestRestorableDateTime");
    }
    if (window.lacks(Math.max(time, earliest))) {
      throw ApiException.of(
          ApiException.Kind.INVALID_RESTORE_TIME,
          "The archive lacks the log of that time: the table was deleted by then, or the archive"
              + " was full or away for too long");
    }
    return Math.max(time, earliest);
  }
}
