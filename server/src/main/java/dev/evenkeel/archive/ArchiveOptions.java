package dev.evenkeel.archive;

import dev.evenkeel.model.Table;
import java.time.Duration;

/// Settings for log archiving.
///
/// @param isWhole whether everything is archived, so that the region can be restored from scratch;
///     otherwise only tables with point-in-time recovery are archived
/// @param snapshotBytes minimum amount of log between two snapshots of a partition
public record ArchiveOptions(boolean isWhole, Pace pace, long snapshotBytes) {
  public static final ArchiveOptions DEFAULT = new ArchiveOptions(true, Pace.DEFAULT, 256L << 20);

  /// Archiving intervals and retention.
  ///
  /// @param archived interval between two batches of a group's log
  /// @param helpsAfter how long archiving must stall before a follower uploads its own entries
  /// @param kept minimum recovery window of every partition, regardless of its table's settings
  /// @param cleaned interval between scans for obsolete objects
  /// @param rehearsed interval between archive verifications; zero disables them
  public record Pace(
      Duration archived, Duration helpsAfter, Duration kept, Duration cleaned, Duration rehearsed) {
    static final Pace DEFAULT =
        new Pace(
            Duration.ofSeconds(5),
            Duration.ofSeconds(15),
            Duration.ofDays(1),
            Duration.ofMinutes(30),
            Duration.ofDays(7));
  }

  /// Returns a copy that archives only tables with point-in-time recovery.
  public ArchiveOptions ofTables() {
    return new ArchiveOptions(false, pace, snapshotBytes);
  }

  /// Returns a copy with the given archive verification interval. Zero disables verification.
  public ArchiveOptions compared(Duration every) {
    Pace next = new Pace(pace.archived, pace.helpsAfter, pace.kept, pace.cleaned, every);
    return new ArchiveOptions(isWhole, next, snapshotBytes);
  }

  /// Returns a copy that archives everything.
  public ArchiveOptions ofAll() {
    return new ArchiveOptions(true, pace, snapshotBytes);
  }

  /// Whether the given table's log is archived.
  public boolean covers(Table table) {
    return isWhole || table.settings().recovery() != null;
  }
}
