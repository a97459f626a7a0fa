package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Tracks the most recently changed items of a partition, so that caches can refresh without
/// reading all of it. Accessed only on the serial executor.
public final class ChangedKeys {
  /// Beyond this many keys the oldest are evicted. A reader that is further behind must read the
  /// whole partition.
  private static final int KEPT_MAX = 1 << 12;

  /// Changes up to this slot are unknown.
  private long floor;

  /// The slot of the last change to each stored key, oldest first.
  private final SequencedMap<Bytes, Long> slots = new LinkedHashMap<>();

  /// @param floor the newest applied slot
  public ChangedKeys(long floor) {
    this.floor = floor;
  }

  /// Records the items that a command changes.
  ///
  /// @param slot the slot of the command's entry
  public void track(List<Command.Mutation> mutations, long slot) {
    for (Command.Mutation mutation : mutations) {
      switch (mutation) {
        case Command.Mutation.Put(var key, _) -> changed(key, slot);
        case Command.Mutation.Delete(var key) -> changed(key, slot);
        case Command.Mutation.DeleteRange _ -> {
          slots.clear();
          floor = slot;
        }
        case Command.Mutation.RecordChange _,
            Command.Mutation.Stamp _,
            Command.Mutation.Digest _ -> {}
      }
    }
  }

  private void changed(byte[] key, long slot) {
    if (StoredKeys.isOf(StoredKeys.Kind.ITEM, key)) {
      slots.putLast(new Bytes(key), slot);
      if (slots.size() > KEPT_MAX) {
        floor = slots.pollFirstEntry().getValue();
      }
    }
  }

  /// The last change of an item.
  ///
  /// @param key the item's stored key
  public record Change(Bytes key, long slot) {}

  /// Returns the items that changed after a slot, oldest change first, or null if they are no
  /// longer known.
  public @Nullable List<Change> since(long slot) {
    if (slot < floor) {
      return null;
    }
    List<Change> changes = new ArrayList<>(0);
    for (Map.Entry<Bytes, Long> each : slots.reversed().entrySet()) {
      if (each.getValue() <= slot) {
        break;
      }
      changes.add(new Change(each.getKey(), each.getValue()));
    }
    return changes.reversed();
  }
}
