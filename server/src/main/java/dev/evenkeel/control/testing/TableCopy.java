package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.LocalIndexItems;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.frontend.api.item.Interference;
import dev.evenkeel.replication.partition.PageReader;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A copy of some tables and indexes, which stale reads see. All others are empty in it.
final class TableCopy implements Interference.PastState {
  private static final long BYTES_MAX = 64 << 20;

  private final ItemStore store = MemoryItemStore.create();
  private long bytes;

  private TableCopy() {}

  /// Copies all acknowledged writes. Blocks.
  ///
  /// @param nodes all nodes of the cluster
  /// @throws ApiException if there is too much data
  static TableCopy of(List<Partitioning> sources, LocalNodes nodes) {
    TableCopy copy = new TableCopy();
    try {
      for (Partitioning source : sources) {
        for (Partition partition : source.all()) {
          copy.add(partition, newestReplica(partition, nodes).store());
        }
      }
    } catch (IOException e) {
      throw ApiException.internal("The table cannot be read: " + e.getMessage());
    }
    return copy;
  }

  private static StorageReplica newestReplica(Partition partition, LocalNodes nodes)
      throws IOException {
    return nodes.stream()
        .flatMap(node -> Stream.ofNullable(node.replica(partition.group())))
        .filter(replica -> replica.state().hasItems())
        .max(Comparator.comparingLong(replica -> replica.state().appliedSlot()))
        .orElseThrow(() -> new IOException("its partitions are changing; retry"));
  }

  private void add(Partition partition, ItemStore source) throws IOException {
    for (StoredKeys.Range range : PartitionKeys.ofItems(partition)) {
      try (Cursor cursor = source.scan(range.from(), range.to(), false);
          Batch batch = store.batch()) {
        while (cursor.next()) {
          byte[] value = cursor.value();
          bytes += value.length;
          if (bytes > BYTES_MAX) {
            throw ApiException.validation(
                "This fault needs a copy of the data, which is limited to "
                    + (BYTES_MAX >> 20)
                    + " MB; name a smaller table");
          }
          batch.put(cursor.key(), value);
        }
        store.write(batch);
      }
    }
  }

  /// Gives an item, and its entries in all indexes, the state before a change.
  void undo(Table table, CallEffects.Change change) {
    ItemWrite write = change.write();
    @Nullable BinaryItem current =
        item(StoredKeys.item(table.id(), write.partition(), write.sort()));
    try (Batch batch = store.batch()) {
      entries(table, write, current, (key, _) -> batch.delete(key));
      entries(table, write, change.oldItem(), (key, entry) -> batch.put(key, entry.bytes()));
      store.write(batch);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Passes on the stored keys and values of an item.
  private static void entries(
      Table table,
      ItemWrite key,
      @Nullable BinaryItem item,
      BiConsumer<byte[], BinaryItem> entries) {
    if (item == null) {
      return;
    }
    entries.accept(StoredKeys.item(table.id(), key.partition(), key.sort()), item);
    for (LocalIndex index : table.schema().localIndexes()) {
      @Nullable AttributeValue sort = item.get(Objects.requireNonNull(index.keys().sort()).name());
      if (sort != null) {
        entries.accept(
            StoredKeys.localIndexEntry(
                table.id(), key.partition(), index.number(), sort, key.sort()),
            LocalIndexItems.projected(table.schema(), index, item));
      }
    }
    for (TableIndex index : table.derivedState().globalIndexes()) {
      @Nullable GlobalIndexEntry entry = GlobalIndexEntry.of(index.definition(), item);
      if (entry != null) {
        entries.accept(entry.key().array(), entry.item());
      }
    }
  }

  @Override
  public @Nullable BinaryItem item(byte[] storedKey) {
    return store.lookup(storedKey) instanceof Lookup.Found found
        ? BinaryItem.wrap(found.value())
        : null;
  }

  @Override
  public Page page(PageRead read) {
    try (PageReader reader = PageReader.open(store, read, _ -> {})) {
      @Nullable Page page = null;
      while (page == null) {
        page = reader.readSlice(() -> false);
      }
      return page;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
