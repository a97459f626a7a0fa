package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.task.Pace;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Settings for log archiving.
///
/// @param archivesAll whether everything is archived, so that the region can be restored from
///   scratch; otherwise only tables with point-in-time recovery are archived
/// @param snapshotBytes minimum amount of log between two snapshots of a partition
/// @param backupLimit the most bytes per second that a process reads for backups and snapshots
///   while it serves clients
public record ArchiveOptions(
    boolean archivesAll, Timing timing, long snapshotBytes, Pace.Limit backupLimit) {
  private static final int TAKEOVER_INTERVALS = 3;

  public static final ArchiveOptions DEFAULT =
      new ArchiveOptions(true, Timing.DEFAULT, 256L << 20, 16L << 20);

  public ArchiveOptions(
      boolean archivesAll, Timing timing, long snapshotBytes, long backedUpPerSecond) {
    this(archivesAll, timing, snapshotBytes, Pace.Limit.whileBusy((double) backedUpPerSecond));
  }

  /// Archiving intervals and retention.
  ///
  /// @param archiveInterval interval between two batches of a group's log
  /// @param compactionInterval interval between two compactions of a journal, and between two
  ///   rounds of the audit
  /// @param takeoverDelay how long archiving must stall before a follower uploads its own entries
  /// @param retention minimum recovery window of every partition, regardless of its table's
  ///   settings
  /// @param deletionWait the running time for which expired backups and history are kept
  /// @param cleanupInterval interval between scans for obsolete objects
  /// @param verifyInterval interval between archive verifications; zero disables them
  public record Timing(
      Duration archiveInterval,
      Duration compactionInterval,
      Duration takeoverDelay,
      Duration retention,
      Duration deletionWait,
      Duration cleanupInterval,
      Duration verifyInterval) {
    static final Timing DEFAULT =
        new Timing(
            Duration.ofSeconds(5),
            Duration.ofHours(1),
            Duration.ofSeconds(15),
            Duration.ofDays(1),
            DeferredDeletion.WAIT,
            Duration.ofMinutes(30),
            Duration.ofDays(1));

    /// Returns the interval at which the archive's system records are read.
    Duration pollInterval() {
      return Collections.min(List.of(takeoverDelay, DEFAULT.archiveInterval));
    }
  }

  /// Returns a copy that archives only tables with point-in-time recovery.
  public ArchiveOptions recoverableTablesOnly() {
    return new ArchiveOptions(false, timing, snapshotBytes, backupLimit);
  }

  /// Returns a copy with the given intervals.
  ///
  /// @param verifyInterval zero disables verification
  public ArchiveOptions withIntervals(Duration archiveInterval, Duration verifyInterval) {
    Duration takeoverDelay =
        archiveInterval.equals(timing.archiveInterval)
            ? timing.takeoverDelay
            : Collections.max(
                List.of(
                    archiveInterval.multipliedBy(TAKEOVER_INTERVALS),
                    Timing.DEFAULT.takeoverDelay));
    Timing next =
        new Timing(
            archiveInterval,
            timing.compactionInterval,
            takeoverDelay,
            timing.retention,
            timing.deletionWait,
            timing.cleanupInterval,
            verifyInterval);
    return new ArchiveOptions(archivesAll, next, snapshotBytes, backupLimit);
  }

  /// Returns a copy with frequent snapshots, and with periods that are within the limits.
  public ArchiveOptions shortened(RetentionLimits limits) {
    Timing next =
        new Timing(
            timing.archiveInterval,
            limits.interval(timing.compactionInterval),
            timing.takeoverDelay,
            limits.period(timing.retention),
            limits.interval(timing.deletionWait),
            limits.interval(timing.cleanupInterval),
            limits.period(timing.verifyInterval));
    return new ArchiveOptions(archivesAll, next, Math.min(snapshotBytes, 1L << 20), backupLimit);
  }

  public ArchiveOptions withBackupLimit(Pace.Limit limit) {
    return new ArchiveOptions(archivesAll, timing, snapshotBytes, limit);
  }

  /// Returns a copy that archives everything.
  public ArchiveOptions allTables() {
    return new ArchiveOptions(true, timing, snapshotBytes, backupLimit);
  }

  /// Whether the given table's log is archived.
  public boolean covers(Table table) {
    return (archivesAll && !table.isInternal()) || table.settings().recovery() != null;
  }
}
