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

  /// Whether the group has a snapshot with any entry.
  public boolean hasSnapshot(long group) throws IOException {
    return snapshotsAfter(group, 0).latest() != null;
  }

  private SnapshotChoice snapshotsAfter(long group, long slot) throws IOException {
    return SnapshotChoice.ofAll(reader, group).only(each -> each.slot() > slot);
  }

  /// Returns the end of the continuous log after a slot.
  public long reach(long group, long slot) throws IOException {
    List<LogBatch> plan = reader.history(group).plan(slot, _ -> false);
    return plan.isEmpty() ? slot : plan.getLast().last();
  }

  /// Receives a snapshot. The store is deleted after the call returns.
  public interface Receiver {
    void accept(ItemStore store, ReplicaState state) throws IOException;
  }

  /// Passes on the latest intact snapshot after a slot, if there is one.
  public void load(long group, long slot, ScratchStore.Opener stores, Receiver receiver)
      throws IOException {
    try (GroupRebuild rebuild = new GroupRebuild(reader, stores, Progress.IGNORED)) {
      if (rebuild.load(snapshotsAfter(group, slot))) {
        receiver.accept(rebuild.store(), rebuild.state());
      }
    }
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
