package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.BackupPositions;
import dev.evenkeel.data.model.BackupPositions.Position;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSet;
import dev.evenkeel.platform.task.Parallel;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.replication.replica.ScrubAccess;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.replica.TimeCuts;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.transaction.LiveOutcomes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Fixes the positions of a backup whose replicas take their snapshots at one of the [TimeCuts].
/// Methods block.
///
/// A transaction belongs to the backup if its commit time is not after the cut. That time follows
/// the times of all its locks, and no part is applied before it. Each snapshot therefore has its
/// part either applied or locked. The leader waits until those locks are gone, so that the ledger
/// has their outcomes, and records the committed ones in the position.
///
/// @param wake runs the positioner again
record CutPositions(
    ArchiveContext context, HeldSnapshots held, LiveOutcomes outcomes, Runnable wake) {
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /// How far the leaders' clocks differ.
  private static final Duration SKEW_MAX = Duration.ofMillis(500);

  /// The ledger forgets an outcome after some minutes.
  private static final Duration AGE_MAX = Duration.ofMinutes(5);

  /// The record's item holds the IDs of one change.
  private static final int TRANSACTIONS_MAX = 4_000;

  static TimeCuts.Cut cut(Backup backup, BackupPositions positions) {
    return new TimeCuts.Cut(
        positions.cutMicros() ^ backup.id().hashCode(),
        backup.table().id(),
        positions.cutMicros(),
        !positions.fixed(backup).isComplete());
  }

  /// Fixes the positions of some of the leaders. Storing them wakes the positioner for the rest.
  void fix(Backup backup, BackupPositions positions, List<StorageReplica> leaders)
      throws IOException {
    if (leaders.isEmpty()) {
      return;
    }
    long early = earlyMillis(backup, positions);
    if (early > 0) {
      context.environment().tasks().after(Duration.ofMillis(early), wake);
      return;
    }
    TimeCuts.Cut cut = cut(backup, positions);
    SortedMap<Long, Position> taken = new ConcurrentSkipListMap<>();
    SortedMap<Long, Partition> missed = new ConcurrentSkipListMap<>();
    BackupPositioner.runAll(
        context,
        leaders.stream()
            .<Parallel.Job>map(leader ->
                () -> {
                  if (leader.scrub().closeTime(cut.micros())) {
                    take(backup, cut, leader)
                        .ifPresentOrElse(
                            each -> taken.put(leader.group(), each),
                            () -> missed.put(leader.group(), leader.partition()));
                  }
                })
            .toList());
    store(backup, taken.values());
    if (!missed.isEmpty()) {
      // Another leader may have fixed them meanwhile.
      PartitionSet fixed = context.backups().positions().of(backup.id()).fixed(backup);
      if (!missed.values().stream().allMatch(fixed::covers)) {
        fail(backup);
      }
    } else if (taken.isEmpty()) {
      context.environment().tasks().after(RETRY_DELAY, wake);
    }
  }

  /// Closing the cut early would move commit times ahead of the clock. That is unavoidable if some
  /// are already ahead, as after the clock was set back.
  private long earlyMillis(Backup backup, BackupPositions positions) {
    long due =
        Math.min(positions.cutMicros() / 1_000 + 1, backup.createdMillis() + SKEW_MAX.toMillis());
    long early = due - context.time().wallMillis();
    return early > BackupPositions.TIMEOUT.toMillis() ? 0 : early;
  }

  /// Returns nothing if the leader has no snapshot at the cut.
  private Optional<Position> take(Backup backup, TimeCuts.Cut cut, StorageReplica leader)
      throws IOException {
    ScrubAccess.@Nullable Snapshot snapshot = leader.scrub().take(cut.id());
    if (snapshot == null) {
      return Optional.empty();
    }
    List<String> committed = new ArrayList<>();
    boolean isUsable = false;
    try {
      for (Transaction each : OrphanedLocks.transactions(snapshot.contents().locks())) {
        if (outcomes.isCommittedBy(cut.micros(), each)) {
          committed.add(each.id().text());
        }
      }
      // The partition of a deleted table keeps its stream, but no longer has the items.
      isUsable =
          !snapshot.schema().isRetired()
              && context.time().monotonicNanos() - snapshot.takenAt() < AGE_MAX.toNanos();
    } finally {
      if (!isUsable) {
        snapshot.close();
      }
    }
    if (!isUsable) {
      return Optional.empty();
    }
    Position position =
        BackupPositioner.position(
            snapshot.state(), cut.id(), BackupPositioner.holders(leader), committed);
    held.add(backup.id(), position, leader.route().leader(), snapshot.contents());
    return Optional.of(position);
  }

  private void store(Backup backup, Collection<Position> taken) {
    List<Position> batch = new ArrayList<>();
    int transactions = 0;
    for (Iterator<Position> all = taken.iterator(); all.hasNext(); ) {
      batch.add(all.next());
      transactions += batch.getLast().committed().size();
      if (!all.hasNext() || transactions >= TRANSACTIONS_MAX) {
        context.backups().positions().change(backup.id(), latest -> latest.plus(batch));
        batch.clear();
        transactions = 0;
      }
    }
  }

  /// CreateBackup repeats such a backup, so the failure is not logged.
  private void fail(Backup backup) {
    context.backups().change(backup.id(), now -> now.failed(BackupPositions.MISSED_CUT));
  }
}
