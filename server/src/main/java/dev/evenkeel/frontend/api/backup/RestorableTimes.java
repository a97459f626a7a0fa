package dev.evenkeel.frontend.api.backup;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.RecoveryWindow;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSettings;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The times to which a table can be restored: the configured recovery period, limited to what the
/// archive contains. Times are in epoch microseconds.
public record RestorableTimes(
    RecoveryWindow window, long earliest, long now, BackupOperations.Archive archive) {
  private static final long MILLI = 1_000;

  private static final long SECOND = 1_000_000;

  /// An archive that lags by no more than this will catch up soon, so a restore waits for it.
  private static final long LAG_MAX = 30 * SECOND;

  /// The purpose for which a table's state is selected.
  public enum Use {
    RESTORE,
    RESTORE_DELETED,
    EXPORT
  }

  /// Computes the restorable times of a table. Blocks.
  public static RestorableTimes of(
      Table table, TableSettings.Recovery recovery, BackupOperations.Archive archive) {
    RecoveryWindow window = archive.windows().apply(table);
    long now = archive.time().wallMicros();
    long configured = recovery.earliestMillis(now / MILLI, archive.retention()) * MILLI;
    return new RestorableTimes(
        window,
        Math.clamp(window.from(configured), configured, Math.max(configured, now + SECOND)),
        now,
        archive);
  }

  /// Returns the start of the latest period without a gap. Earlier times may be restorable too.
  long earliestMillis() {
    long afterGap = window.continuousSince(latest());
    return afterGap > earliest ? Math.ceilDiv(afterGap, MILLI) : firstSecond() / MILLI;
  }

  /// As on AWS, the period begins with the whole second in which recovery was enabled.
  long firstSecond() {
    return earliest - Math.floorMod(earliest, SECOND);
  }

  /// Whether a time is before the recovery period.
  public boolean isTooEarly(long millis) {
    return TimeUnit.MILLISECONDS.toMicros(millis) < firstSecond();
  }

  /// Returns the latest time that is durable in the archive, even if the region is lost.
  long latestMillis() {
    return Math.max(startMillis(), latest() / MILLI);
  }

  /// Returns [#earliestMillis] before it is rounded down to a whole second.
  private long startMillis() {
    return Math.max(earliestMillis(), Math.ceilDiv(earliest, MILLI));
  }

  private long latest() {
    return window.upTo(Math.min(window.latest(), now));
  }

  /// Selects the state to restore or export. Blocks.
  ///
  /// @param chosenMillis null for the state with every acknowledged write
  /// @throws ApiException if that state cannot be restored
  public Backup.Moment select(Table table, @Nullable Long chosenMillis, Use use) {
    if (window.latest() == 0) {
      throw ApiException.of(
          ApiException.Kind.POINT_IN_TIME_RECOVERY_UNAVAILABLE,
          "The archive has no initial snapshot of the table yet, or is unreachable");
    }
    if (chosenMillis != null) {
      long time = TimeUnit.MILLISECONDS.toMicros(chosenMillis);
      requireInRange(table, time, use == Use.RESTORE_DELETED);
      return at(time);
    }
    Backup.@Nullable Moment moment = archive.latest().of(table, use);
    if (moment == null) {
      throw invalid(
          "The archive does not have the last writes of the deleted table; specify a time, or restore its SYSTEM backup");
    }
    return moment;
  }

  private void requireInRange(Table table, long time, boolean isDeleted) {
    // If the archive missed the end of a deleted table, no more of its log will arrive.
    boolean willCatchUp =
        !archive.isFull().getAsBoolean()
            && now - window.latest() <= LAG_MAX
            && (!isDeleted || window.hasEnd());
    long last = Math.max(startMillis() * MILLI, willCatchUp ? now : window.latest());
    if (time > last || time < firstSecond()) {
      throw invalid(
          "RestoreDateTime '"
              + Instant.ofEpochMilli(time / MILLI)
              + "' must be within EarliestRestorableDateTime '"
              + Instant.ofEpochMilli(earliestMillis())
              + "' and LatestRestorableDateTime '"
              + Instant.ofEpochMilli(latestMillis())
              + "' for table '"
              + table.name()
              + "'");
    }
  }

  private Backup.Moment at(long time) {
    boolean isStepUnrecorded =
        window.latest() - now > RecoveryWindow.CLOCK_STEP_MAX && !window.isInGap(now);
    if (window.isInGap(time) || isStepUnrecorded) {
      throw invalid(
          "The archive has no log for that time: the table was already deleted, the archive"
              + " was full or unreachable for too long, or the cluster's clock was set back. 'evenkeel archive verify' lists the gaps");
    }
    return archive.at(time);
  }

  private static ApiException invalid(String message) {
    return ApiException.of(ApiException.Kind.INVALID_RESTORE_TIME, message);
  }
}
