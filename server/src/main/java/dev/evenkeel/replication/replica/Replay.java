package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.SplitEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rebuilds a partition outside its group from an archived snapshot and the entries after it.
/// Applies entries with the same code as a live replica.
public final class Replay {
  /// A placeholder configuration. Membership does not affect the replay.
  private static final Configuration PLACEHOLDER_MEMBERS =
      new Configuration(0, List.of(new Member(0, Member.Kind.STORAGE)));

  private final ItemStore store;
  private ReplicaState state;
  private Observer observer = _ -> {};

  /// Receives the commands that a replay applies.
  public interface Observer {
    void onCommand(Command command) throws IOException;
  }

  private Replay(ItemStore store, ReplicaState state) {
    this.store = store;
    this.state = state;
  }

  /// Starts a replay at the group's first entry.
  ///
  /// @param store must not contain any data of the partition
  public static Replay ofNew(ItemStore store, Partition partition) {
    return new Replay(store, ReplicaState.first(partition, PLACEHOLDER_MEMBERS));
  }

  /// Continues from a state whose data is in the store.
  public static Replay of(ItemStore store, ReplicaState state) {
    return new Replay(store, state);
  }

  /// Continues with a child that a replayed split created in this store.
  ///
  /// @throws IOException if the store has no child with that group ID
  public static Replay ofChild(ItemStore store, long group) throws IOException {
    byte[] stored = store.get(StoredKeys.replicaState(group));
    if (stored == null) {
      throw new IOException("the archived split has no child " + group);
    }
    return new Replay(store, ReplicaState.decode(group, stored));
  }

  public void observe(Observer next) {
    observer = next;
  }

  public Partition partition() {
    return state.partition();
  }

  public ReplicaState state() {
    return state;
  }

  /// Returns the members as of the last applied slot.
  public Configuration configuration() {
    return state.membership().configuration();
  }

  /// Whether entries that end with the last applied slot can be the ones that led to the state.
  public boolean isResultOf(List<Entry> entries) {
    return entries.reversed().stream()
        .flatMap(entry -> Stream.ofNullable(accepted(entry)))
        .limit(1)
        .allMatch(command -> command.commitMicros() == state.newestCommit());
  }

  /// Returns the last applied slot.
  public long appliedSlot() {
    return state.appliedSlot();
  }

  /// Whether the partition has been split.
  public boolean isSplit() {
    return state.isSplit();
  }

  /// Applies the entries committed up to a point in time, skipping those already applied.
  ///
  /// @param micros the point in time, in epoch microseconds
  /// @return true if all entries were committed by then; false if the replay stopped at a later one
  /// @throws IOException if there is a gap after the applied slot
  public boolean apply(List<Entry> entries, long micros) throws IOException {
    try (Batch batch = store.batch()) {
      for (Entry entry : entries) {
        if (entry.slot() <= state.appliedSlot()) {
          continue;
        }
        if (entry.slot() != state.appliedSlot() + 1) {
          throw new IOException("the archived log is missing slot " + (state.appliedSlot() + 1));
        }
        @Nullable Command command = accepted(entry);
        if ((command == null ? splitMicros(entry) : command.commitMicros()) > micros) {
          write(batch);
          return false;
        }
        if (command != null) {
          observer.onCommand(command);
        }
        if (ChosenEntry.needsOwnBatch(entry)) {
          write(batch);
        }
        state = ChosenEntry.apply(entry, state, store, batch, _ -> {});
      }
      write(batch);
      return true;
    }
  }

  private void write(Batch batch) throws IOException {
    batch.put(StoredKeys.replicaState(state.partition().group()), state.encode());
    store.writeBlocking(batch);
    batch.clear();
  }

  /// Returns the entry's command, or null if it has none that takes effect.
  private @Nullable Command accepted(Entry entry) {
    if (entry.value() instanceof Value.Command(var bytes)) {
      Command command = Command.decode(ByteBuffer.wrap(bytes));
      return state.accepts(command) ? command : null;
    }
    return null;
  }

  /// Returns the time of a split in epoch microseconds, or 0 for any other entry.
  private static long splitMicros(Entry entry) {
    return entry.value() instanceof Value.Split split
        ? SplitEntry.decode(split.children()).micros()
        : 0;
  }

  /// Returns the latest commit time among the entries in epoch microseconds, or 0 if none has one.
  public static long latestCommitMicros(List<Entry> entries) {
    long latest = 0;
    for (Entry entry : entries) {
      latest =
          Math.max(
              latest,
              switch (entry.value()) {
                case Value.Command(var bytes) -> Command.commitMicros(ByteBuffer.wrap(bytes));
                case Value.Split split -> SplitEntry.decode(split.children()).micros();
                case Value.Noop _, Value.Reconfigure _ -> 0;
              });
    }
    return latest;
  }
}
