package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.PartitionStats;
import dev.evenkeel.replication.partition.SplitEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Applies a chosen entry to a replica's state. This is the only code that does so.
final class ChosenEntry {
  private ChosenEntry() {}

  /// Observes each applied command, and may supply it already decoded.
  interface Observer {
    default Command command(long slot, byte[] bytes) {
      return Command.decode(ByteBuffer.wrap(bytes));
    }

    /// Called when the command has been added to the batch.
    default void onApplied(long slot, Command command) {}

    /// Called when the command has no effect; see [ReplicaState#accepts].
    default void onVoided(long slot) {}

    /// Called when the group splits. The children's states are in the batch.
    void onSplit(List<ReplicaState> children);
  }

  /// Whether the entry must be applied in its own batch, because it reads from the store.
  static boolean needsOwnBatch(Entry entry) {
    return entry.value() instanceof Value.Split
        || (entry.value() instanceof Value.Command(var bytes)
            && Command.digestId(bytes).isPresent());
  }

  /// Applies one entry.
  ///
  /// @param store must contain all earlier entries if [#needsOwnBatch] is true for this one
  /// @param batch receives all changes except the replica's own state
  /// @param before the state before the entry
  /// @return the state after the entry
  static ReplicaState apply(
      Entry entry, ReplicaState before, ItemStore store, Batch batch, Observer observer)
      throws IOException {
    long slot = entry.slot();
    return switch (entry.value()) {
      case Value.Noop _ -> before.afterBarrier(slot);
      case Value.Reconfigure(var next) -> before.after(slot, next);
      case Value.Command(var bytes) -> {
        Command command = observer.command(slot, bytes);
        if (before.isSplit() || !before.accepts(command)) {
          observer.onVoided(slot);
          yield before.after(slot);
        }
        command.applyTo(batch, before.partition().group(), slot);
        observer.onApplied(slot, command);
        yield before.after(slot, command);
      }
      case Value.Split split -> {
        observer.onSplit(children(split, slot, before, store, batch));
        yield before.afterSplit(slot);
      }
    };
  }

  private static List<ReplicaState> children(
      Value.Split split, long slot, ReplicaState parent, ItemStore store, Batch batch)
      throws IOException {
    SplitEntry splitEntry = SplitEntry.decode(split.children());
    splitEntry.initializeChildren(store, parent.partition(), slot, batch);
    List<Partition> partitions = splitEntry.children(parent.partition());
    List<PartitionStats> totals = splitEntry.totals(parent.totals());
    List<ReplicaState> children = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      ReplicaState child = parent.child(partitions.get(i), totals.get(i), slot, split.first());
      batch.put(StoredKeys.replicaState(child.partition().group()), child.encode());
      children.add(child);
    }
    return children;
  }
}
