package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.LocalIndexItems;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.LocalIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Computes the local secondary index updates for one item change.
final class LocalIndexEntries {
  private final ItemWrite write;
  private final List<Command.Mutation> mutations;
  private final Map<String, Long> halves = new HashMap<>();
  private PartitionStats statsDelta = PartitionStats.NONE;

  /// @param mutations receives the index mutations
  LocalIndexEntries(ItemWrite write, List<Command.Mutation> mutations) {
    this.write = write;
    this.mutations = mutations;
  }

  void change(@Nullable BinaryItem before, @Nullable BinaryItem after) {
    for (LocalIndex index : write.table().localIndexes()) {
      change(index, entry(index, before), entry(index, after));
    }
  }

  /// Returns the half write units consumed, by index name.
  Map<String, Long> halves() {
    return halves;
  }

  /// Returns the change to the indexes' totals.
  PartitionStats statsDelta() {
    return statsDelta;
  }

  /// An index entry with its sort key and stored key.
  @SuppressWarnings("ArrayRecordComponent")
  private record IndexEntry(AttributeValue sort, byte[] key, BinaryItem item) {}

  /// Inserting, deleting or updating an entry in place is one write. Changing its key is two.
  private void change(LocalIndex index, @Nullable IndexEntry before, @Nullable IndexEntry after) {
    if (before == null && after == null) {
      return;
    }
    if (before != null && after != null && before.sort.equals(after.sort)) {
      if (!before.item.equals(after.item)) {
        mutations.add(new Command.Mutation.Put(after.key, after.item.bytes()));
        charge(index, Capacity.writeHalves(before.item.size(), after.item.size()));
        statsDelta = statsDelta.plus(index.number(), 0, after.item.size() - before.item.size());
      }
      return;
    }
    if (before != null) {
      mutations.add(new Command.Mutation.Delete(before.key));
      charge(index, Capacity.writeHalves(before.item.size(), 0));
      statsDelta = statsDelta.plus(index.number(), -1, -before.item.size());
    }
    if (after != null) {
      mutations.add(new Command.Mutation.Put(after.key, after.item.bytes()));
      charge(index, Capacity.writeHalves(0, after.item.size()));
      statsDelta = statsDelta.plus(index.number(), 1, after.item.size());
    }
  }

  private void charge(LocalIndex index, long more) {
    halves.merge(index.name(), more, Long::sum);
  }

  private @Nullable IndexEntry entry(LocalIndex index, @Nullable BinaryItem item) {
    if (item == null) {
      return null;
    }
    KeyAttribute sortKey =
        Objects.requireNonNull(index.keys().sort(), "a local index must have a sort key");
    AttributeValue sort = item.get(sortKey.name());
    if (sort == null) {
      return null;
    }
    byte[] key =
        StoredKeys.localIndexEntry(
            write.table().id(), write.partition(), index.number(), sort, write.sort());
    return new IndexEntry(sort, key, LocalIndexItems.projected(write.table(), index, item));
  }
}
