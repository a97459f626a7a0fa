package dev.evenkeel.replica;

import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.Partition;
import dev.evenkeel.partition.Command;
import dev.evenkeel.partition.Division;
import dev.evenkeel.partition.Growth;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.Value;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Applies a chosen entry to a replica's state. This is the only code that does so.
final class ChosenEntry {
  private ChosenEntry() {}

  /// Observes each applied command, and may supply it already decoded.
  interface Follower {
    default Command command(long slot, byte[] bytes) {
      return Command.decode(ByteBuffer.wrap(bytes));
    }

    /// Called when the command has been added to the batch.
    default void taken(long slot, Command command) {}

    /// Called when the command has no effect; see [ReplicaState#takes].
    default void voided(long slot) {}

    /// Called when the group splits. The children's states are in the batch.
    void born(List<ReplicaState> children);
  }

  /// Whether the entry must be applied in its own batch, because it reads from the store.
  static boolean isAlone(Entry entry) {
    return entry.value() instanceof Value.Split;
  }

  /// Applies one entry.
  ///
  /// @param store must contain all earlier entries if [#isAlone] is true for this one
  /// @param batch receives all changes except the replica's own state
  /// @param before the state before the entry
  /// @return the state after the entry
  static ReplicaState apply(
      Entry entry, ReplicaState before, ItemStore store, Batch batch, Follower follower)
      throws IOException {
    long slot = entry.slot();
    return switch (entry.value()) {
      case Value.Noop _ -> before.afterBarrier(slot);
      case Value.Reconfigure(var next) -> before.after(slot, next);
      case Value.Command(var bytes) -> {
        Command command = follower.command(slot, bytes);
        if (before.hasEnded() || !before.takes(command)) {
          follower.voided(slot);
          yield before.after(slot);
        }
        command.applyTo(batch, before.partition().group(), slot);
        follower.taken(slot, command);
        yield before.after(slot, command);
      }
      case Value.Split split -> {
        follower.born(children(split, slot, before, store, batch));
        yield before.ended(slot);
      }
    };
  }

  private static List<ReplicaState> children(
      Value.Split split, long slot, ReplicaState parent, ItemStore store, Batch batch)
      throws IOException {
    Division division = Division.decode(split.children());
    division.begin(store, parent.partition(), slot, batch);
    List<Partition> partitions = division.children(parent.partition());
    List<Growth> totals = division.totals(parent.totals());
    List<ReplicaState> children = new ArrayList<>(partitions.size());
    for (int i = 0; i < partitions.size(); i++) {
      ReplicaState child = parent.child(partitions.get(i), totals.get(i), slot, split.first());
      batch.put(StoredKeys.replicaState(child.partition().group()), child.encode());
      children.add(child);
    }
    return children;
  }
}
