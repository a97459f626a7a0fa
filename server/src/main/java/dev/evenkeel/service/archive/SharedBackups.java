package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.platform.encryption.MissingKeyException;
import dev.evenkeel.platform.environment.DamagedObjectException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Decides whether the objects of a deleted backup may go. A restored, recovered or cloned cluster
/// lists the backups of its original without copying them, so both depend on the same objects.
/// Reads each catalogue at most once. Methods block. Not thread-safe.
public final class SharedBackups {
  /// An unreadable timeline that ended at least this long before a backup began cannot list it.
  private static final Duration CLOCK_ERROR = Duration.ofDays(1);

  private final ArchiveContext context;
  private final Map<String, Set<String>> listed = new HashMap<>();

  public enum Use {
    /// No other timeline lists the backup.
    NONE,
    /// The objects go with the last timeline's backup, or with that timeline.
    SHARED,
    /// Another timeline lists the backup, and the deletion is not archived yet. If both clusters
    /// forgot the backup now, neither would delete the objects.
    UNSETTLED
  }

  /// Concerns one backup, so the others can still be removed.
  public static final class UnknownUseException extends IOException {
    private static final long serialVersionUID = 1L;

    UnknownUseException(String message, Exception cause) {
      super(message, cause);
    }
  }

  public SharedBackups(ArchiveContext context) {
    this.context = context;
  }

  /// @throws UnknownUseException if the catalogue of a timeline that may list the backup cannot be
  ///   read
  public Use of(Backup backup) throws IOException {
    if (backup.moment() != null || backup.hasFailed()) {
      return Use.NONE;
    }
    String own = context.records().timeline().id();
    List<String> others =
        Listing.timelines(context.objects()).stream().filter(each -> !each.equals(own)).toList();
    boolean isUnsettled = !others.isEmpty() && isListedInOwn(own, backup);
    for (String other : others) {
      if (isListedInOther(other, backup)) {
        return isUnsettled ? Use.UNSETTLED : Use.SHARED;
      }
    }
    return Use.NONE;
  }

  private boolean isListedInOwn(String timeline, Backup backup) throws IOException {
    // A full archive receives no log, and only deletions make room.
    try {
      return !context.isFull().getAsBoolean() && listedIn(timeline).contains(backup.id());
    } catch (DamagedObjectException | MissingKeyException _) {
      return false;
    }
  }

  private boolean isListedInOther(String timeline, Backup backup) throws IOException {
    try {
      return listedIn(timeline).contains(backup.id());
    } catch (DamagedObjectException | MissingKeyException | ApiException e) {
      if (new TimelineObjects(context.objects(), timeline).summarize().writtenMicros() / 1_000
          < backup.createdMillis() - CLOCK_ERROR.toMillis()) {
        return false;
      }
      throw new UnknownUseException(
          "timeline "
              + timeline
              + " may list backup "
              + backup.name()
              + ", but cannot be read ("
              + e.getMessage()
              + "); repair it, or run 'evenkeel archive delete-timeline "
              + timeline
              + "'",
          e);
    }
  }

  private Set<String> listedIn(String timeline) throws IOException {
    Set<String> ids = listed.get(timeline);
    if (ids == null) {
      ids = read(timeline);
      listed.put(timeline, ids);
    }
    return ids;
  }

  private Set<String> read(String timeline) throws IOException {
    try (LostRegion region = new LostRegion(context.readers().open(timeline), context.stores())) {
      if (!region.hasCatalogue()) {
        return Set.of();
      }
      return new BackupStore(region.newest())
          .all().stream()
              .filter(each -> each.state() != Backup.State.DELETED)
              .map(Backup::id)
              .collect(Collectors.toSet());
    }
  }
}
