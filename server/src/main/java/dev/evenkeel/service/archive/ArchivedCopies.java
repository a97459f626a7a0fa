package dev.evenkeel.service.archive;

import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A timeline's copies of partitions, for a recovery that combines them with surviving replicas.
/// Methods block.
public record ArchivedCopies(ArchiveReader reader) implements AutoCloseable {
  /// Returns the IDs of the timelines that have a catalogue, the most recently written first.
  public static List<String> timelines(ObjectStore objects, ArchiveReaders readers)
      throws IOException {
    Map<String, Long> ends = new TreeMap<>();
    for (String id : Listing.timelines(objects)) {
      ends.put(id, readers.coverage(id).latest(ArchiveContext.SYSTEM));
    }
    return ends.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList()
        .reversed();
  }

  /// Whether any process has begun to write to a timeline.
  public static boolean isClaimed(ObjectStore objects, String timeline) throws IOException {
    return !objects.list(new ArchiveLayout(timeline).writers(), "").isEmpty();
  }

  /// Returns a time that keeps rising while any group of the timeline has a leader.
  public long newestMicros() {
    return reader.coverage().watermarks().newestMicros();
  }

  /// Returns the time up to which a state is known to have every commit.
  public long completeUntil(ReplicaState state) {
    return Math.max(
        state.newestCommit(),
        reader.coverage().quietUntil(state.partition().group(), state.appliedSlot()));
  }

  /// Returns the slot of the group's latest snapshot, or 0 if it has none.
  public long snapshotSlot(long group) throws IOException {
    List<PartitionSnapshot> snapshots = reader.archive().group(group).snapshots();
    return snapshots.isEmpty() ? 0 : snapshots.getLast().slot();
  }

  /// Returns the end of the continuous log after a slot.
  public long reach(long group, long slot) throws IOException {
    List<LogBatch> plan = reader.history(group).plan(slot, _ -> false);
    return plan.isEmpty() ? slot : plan.getLast().last();
  }

  /// Loads the latest snapshot, which must exist, into a store that has no data of the partition.
  public Replay load(long group, ItemStore store) throws IOException {
    ArchivedHistory history = reader.history(group);
    PartitionSnapshot snapshot = reader.archive().group(group).snapshots().getLast();
    return history.load(snapshot, history.manifest(snapshot), store, Progress.IGNORED);
  }

  /// Applies the continuous log after a replay's last slot.
  ///
  /// @throws DamagedObjectException if the rest of the log is damaged, or belongs to another
  ///   history
  public void extend(Replay replay) throws IOException {
    long slot = replay.appliedSlot();
    ArchivedHistory history = reader.history(replay.partition().group());
    List<LogBatch> plan = history.plan(slot, _ -> false);
    if (!plan.isEmpty() && slot > 0) {
      for (LogBatch shared : history.plan(slot - 1, _ -> true)) {
        if (!replay.isResultOf(
            history.read(shared).entries().stream()
                .filter(entry -> entry.slot() <= slot)
                .toList())) {
          throw new DamagedObjectException("its log belongs to another history");
        }
      }
    }
    history.read(
        plan,
        new ChainCheck(history.group(), slot, null),
        Progress.IGNORED,
        entries -> replay.apply(entries, Long.MAX_VALUE));
  }

  @Override
  public void close() {
    reader.close();
  }
}
