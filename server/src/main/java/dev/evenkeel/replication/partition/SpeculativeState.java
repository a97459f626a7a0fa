package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The applied state overlaid with the entries in flight. The leader evaluates conditions against
/// it.
public final class SpeculativeState {
  private final ItemStore store;

  /// The entries in flight, in slot order.
  private final Deque<Proposal> proposals = new ArrayDeque<>();

  /// The latest in-flight change to each stored key.
  private final Map<Bytes, InFlight> inFlight = new HashMap<>();

  /// @param value null for a deletion
  @SuppressWarnings("ArrayRecordComponent")
  private record InFlight(Proposal proposal, byte @Nullable [] value) {}

  /// The result of looking up a key.
  sealed interface Known {
    /// @param value null if the key does not exist
    /// @param dependsOn the in-flight entry that wrote the value, or null if it comes from the
    ///   applied state
    @SuppressWarnings("ArrayRecordComponent")
    record Value(byte @Nullable [] value, @Nullable Proposal dependsOn) implements Known {
      @Nullable BinaryItem item() {
        return value == null ? null : BinaryItem.wrap(value);
      }
    }

    /// The key is not in memory and must be read from disk.
    record OnDisk() implements Known {}
  }

  public SpeculativeState(ItemStore store) {
    this.store = store;
  }

  public int proposals() {
    return proposals.size();
  }

  /// Returns the oldest unapplied entry, or null.
  public @Nullable Proposal oldest() {
    return proposals.peek();
  }

  /// Returns the newest unapplied entry, or null.
  @Nullable Proposal newest() {
    return proposals.peekLast();
  }

  void add(Proposal proposal) {
    proposals.add(proposal);
    for (Command.Mutation mutation : proposal.command.mutations()) {
      switch (mutation) {
        case Command.Mutation.Put(var key, var value) ->
            inFlight.put(new Bytes(key), new InFlight(proposal, value));
        case Command.Mutation.Delete(var key) ->
            inFlight.put(new Bytes(key), new InFlight(proposal, null));
        case Command.Mutation.DeleteRange _,
            Command.Mutation.RecordChange _,
            Command.Mutation.Stamp _,
            Command.Mutation.Digest _ -> {}
      }
    }
  }

  /// Removes the oldest entry after it has been applied or lost.
  public void removeOldest() {
    Proposal proposal = proposals.remove();
    for (Command.Mutation mutation : proposal.command.mutations()) {
      switch (mutation) {
        case Command.Mutation.Put(var key, _) -> removeInFlight(key, proposal);
        case Command.Mutation.Delete(var key) -> removeInFlight(key, proposal);
        case Command.Mutation.DeleteRange _,
            Command.Mutation.RecordChange _,
            Command.Mutation.Stamp _,
            Command.Mutation.Digest _ -> {}
      }
    }
  }

  /// Removes and returns all entries, when the replica loses leadership.
  public List<Proposal> removeAll() {
    List<Proposal> all = List.copyOf(proposals);
    proposals.clear();
    inFlight.clear();
    return all;
  }

  public Iterable<Proposal> inSlotOrder() {
    return proposals;
  }

  /// Returns the key's latest value, blocking on the disk if it is not in memory.
  Known.Value value(byte[] key) throws IOException {
    InFlight newest = inFlight.get(new Bytes(key));
    return newest == null
        ? new Known.Value(store.get(key), null)
        : new Known.Value(newest.value, newest.proposal);
  }

  /// @param mayTouchDisk if true, blocks on the disk instead of returning `OnDisk`
  Known lookUp(byte[] key, boolean mayTouchDisk) throws IOException {
    InFlight newest = inFlight.get(new Bytes(key));
    if (newest != null) {
      return new Known.Value(newest.value, newest.proposal);
    }
    if (mayTouchDisk) {
      return value(key);
    }
    return switch (store.lookup(key)) {
      case Lookup.Found found -> new Known.Value(found.value(), null);
      case Lookup.Absent _ -> new Known.Value(null, null);
      case Lookup.OnDisk _ -> new Known.OnDisk();
    };
  }

  private void removeInFlight(byte[] key, Proposal proposal) {
    Bytes bytes = new Bytes(key);
    InFlight newest = inFlight.get(bytes);
    if (newest != null && newest.proposal == proposal) {
      inFlight.remove(bytes);
    }
  }
}
