package dev.evenkeel.data.model;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The log positions whose items a backup in progress must contain. Both lists only grow.
///
/// @param isAwaited whether CreateBackup waits for the positions, which it does not in releases
///   before 0.4.0
/// @param cutMicros the commit time at which all positions are, so that they hold whole
///   transactions; 0 before cluster version 7
public record BackupPositions(
    boolean isAwaited, long cutMicros, List<Position> positions, List<Loss> losses) {

  public static final BackupPositions NONE = new BackupPositions(false, 0, List.of(), List.of());

  /// Why a backup fails whose cut has reached a partition's leader too late.
  public static final String MISSED_CUT =
      "a partition's state at the time of the backup was not captured";

  /// CreateBackup fails if no further position is fixed for this long.
  public static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// A partition's state at one slot.
  ///
  /// @param commitMicros identifies the last command, because commit times rise with every command
  /// @param bytes the size of the items
  /// @param entry the ID of the replicas' snapshots
  /// @param holders the nodes that take a snapshot at the slot, in the order in which they write it
  /// @param committed the IDs of the transactions whose locked writes belong to the backup
  public record Position(
      Partition partition,
      long slot,
      long commitMicros,
      long bytes,
      long entry,
      List<Long> holders,
      List<String> committed) {
    public Loss lostBy(long node) {
      return new Loss(partition.group(), node);
    }
  }

  /// A holder's report that it does not have its snapshot.
  public record Loss(long group, long node) {}

  public static BackupPositions awaited(long cutMicros) {
    return new BackupPositions(true, cutMicros, List.of(), List.of());
  }

  /// Returns the partitions whose items in the backup can no longer change. Nodes of earlier
  /// releases save a partition without a position.
  public PartitionSet fixed(Backup backup) {
    PartitionSet fixed = backup.saved();
    positions.forEach(each -> fixed.add(each.partition));
    return fixed;
  }

  /// Returns the positions whose items the backup does not have yet.
  public List<Position> unsaved(Backup backup) {
    PartitionSet saved = backup.saved();
    return positions.stream().filter(each -> !saved.covers(each.partition)).toList();
  }

  /// Adds positions. The first position of a key range is final.
  public BackupPositions plus(List<Position> added) {
    PartitionSet fixed = new PartitionSet();
    List<Position> all = new ArrayList<>(positions);
    positions.forEach(each -> fixed.add(each.partition));
    for (Position each : added) {
      if (fixed.add(each.partition)) {
        all.add(each);
      }
    }
    return new BackupPositions(isAwaited, cutMicros, List.copyOf(all), losses);
  }

  public BackupPositions withLosses(List<Loss> added) {
    return new BackupPositions(
        isAwaited,
        cutMicros,
        positions,
        Stream.concat(losses.stream(), added.stream()).distinct().toList());
  }
}
