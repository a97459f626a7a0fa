package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The times to which a table can be restored: the configured recovery period, limited to what the
/// archive contains. Times are in epoch microseconds.
public record RestorableTimes(RecoveryWindow window, long earliest, long now, boolean isFull) {
  private static final long MILLI = 1_000;

  /// Tolerance for clients that send times in whole seconds.
  private static final long SECOND = 1_000_000;

  /// An archive that lags by no more than this will catch up soon, so a restore waits for it.
  private static final long LAG_MAX = 30 * SECOND;

  /// Computes the restorable times of a table. Blocks.
  public static RestorableTimes of(
      Table table, TableSettings.Recovery recovery, BackupOperations.Archive archive) {
    RecoveryWindow window = archive.windows().apply(table);
    long now = archive.time().wallMicros();
    long configured = recovery.earliestMillis(now / MILLI) * MILLI;
    return new RestorableTimes(
        window,
        Math.clamp(window.from(configured), configured, Math.max(configured, now + SECOND)),
        now,
        archive.isFull().getAsBoolean());
  }

  long earliestMillis() {
    return Math.ceilDiv(earliest, MILLI);
  }

  /// Returns the latest time that is durable in the archive, even if the region is lost.
  long latestMillis() {
    return Math.max(earliestMillis(), window.upTo(window.latest()) / MILLI);
  }

  /// Validates the requested restore time and returns the effective one.
  ///
  /// @param chosenMillis null for the latest possible time
  /// @param isDeleted whether the table no longer exists
  /// @throws ApiException if the table cannot be restored to that time
  public long restoreTime(@Nullable Long chosenMillis, boolean isDeleted) {
    if (window.latest() == 0) {
      throw ApiException.of(
          ApiException.Kind.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "The archive has no initial snapshot of the table yet, or is unreachable");
    }
    // If the archive missed the end of a deleted table, no more of its log will arrive.
    boolean willCatchUp =
        !isFull && now - window.latest() <= LAG_MAX && (!isDeleted || window.hasEnd());
    long last = Math.max(earliestMillis() * MILLI, willCatchUp ? now : window.latest());
    long time =
        chosenMillis == null ? window.upTo(last) : TimeUnit.MILLISECONDS.toMicros(chosenMillis);
    if (time > last || time < earliest - SECOND) {
      throw ApiException.of(
          ApiException.Kind.INVALID_RESTORE_TIME,
          "The restore time must be between EarliestRestorableDateTime and"
              + " LatestRestorableDateTime");
    }
    if (window.isInGap(Math.max(time, earliest))) {
      throw ApiException.of(
          ApiException.Kind.INVALID_RESTORE_TIME,
          "The archive has no log for that time: the table was already deleted, or the archive"
              + " was full or unreachable for too long");
    }
    return Math.max(time, earliest);
  }
}
