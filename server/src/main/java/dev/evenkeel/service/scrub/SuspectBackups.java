package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import java.util.Set;

/// Marks the backups that may have been taken from a wrong replica. Methods block.
///
/// Scrub cannot tell when a replica went wrong, only that it was right at the last complete cycle.
/// A later backup is therefore trusted only if it has the partition from a node whose replica is
/// right.
///
/// @param sinceMillis the start of the last cycle that found no difference, or 0
/// @param rightNodes the numbers of the nodes with a right replica
record SuspectBackups(Partition partition, long sinceMillis, Set<Integer> rightNodes) {
  void mark(BackupStore backups) {
    for (Backup backup : backups.all()) {
      if (isAffected(backup)) {
        backups.change(
            backup.id(), now -> isAffected(now) ? now.withWrongReplica(partition.group()) : now);
      }
    }
  }

  private boolean isAffected(Backup backup) {
    if (backup.moment() != null
        || backup.table().id() != partition.table()
        || backup.createdMillis() < sinceMillis) {
      return false;
    }
    // The wrong replica's snapshot outlives it, and may still be saved.
    return (backup.state() == Backup.State.CREATING && !backup.saved().covers(partition))
        || backup.parts().stream()
            .anyMatch(
                part -> part.partition().overlaps(partition) && !rightNodes.contains(part.node()));
  }
}
