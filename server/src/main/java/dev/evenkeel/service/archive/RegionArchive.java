package dev.evenkeel.service.archive;

import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.platform.environment.ObjectStore;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One timeline's part of the archive.
///
/// @param region the ID of the timeline
public record RegionArchive(ObjectStore objects, String region) {
  /// Returns the directory of a backup. Backups belong to no timeline.
  public static String backupDirectory(Backup backup) {
    return "backups/" + backup.id() + "/";
  }

  ArchiveLayout layout() {
    return new ArchiveLayout(region);
  }

  ArchivedGroup group(long group) {
    return new ArchivedGroup(objects, layout(), group);
  }

  /// Returns the earliest time from which all children of a split group can be rebuilt without it,
  /// in µs since the epoch, or [Gap#OPEN] if they cannot.
  long replacedFrom(Partitioning table, long group) throws IOException {
    @Nullable Split split = table.end(group);
    if (split == null) {
      return Gap.OPEN;
    }
    long from = 0;
    for (long child : split.children()) {
      from = Math.max(from, independentFrom(table, child));
    }
    return from;
  }

  /// Returns the earliest time from which a split child can be rebuilt without its parent.
  private long independentFrom(Partitioning table, long child) throws IOException {
    List<PartitionSnapshot> snapshots = group(child).snapshots();
    return snapshots.isEmpty() ? replacedFrom(table, child) : snapshots.getFirst().micros();
  }
}
