package dev.evenkeel.partition;

import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Which items of a partition changed last, for those who follow it without reading all of it.
/// Serial executor only.
public final class ChangedKeys {
  /// Then the oldest are forgotten: whoever has not asked since reads all.
  private static final int KEPT_MAX = 1 << 12;

  /// What was before this is not known.
  private long floor;

  /// The slot of the last change of each stored key; the latest last.
  private final SequencedMap<Bytes, Long> slots = new LinkedHashMap<>();

  /// @param floor the newest applied slot
  public ChangedKeys(long floor) {
    this.floor = floor;
  }

  /// @param slot of the entry that makes the changes
  public void follow(List<Command.Mutation> mutations, long slot) {
    for (Command.Mutation mutation : mutations) {
      switch (mutation) {
        case Command.Mutation.Put(var key, _) -> changed(key, slot);
        case Command.Mutation.Delete(var key) -> changed(key, slot);
        case Command.Mutation.DeleteRange _ -> {
          slots.clear();
          floor = slot;
        }
        case Command.Mutation.Note _, Command.Mutation.Stamp _ -> {}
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

  /// The items that changed after a slot, oldest change first; null if that is no longer known.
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
