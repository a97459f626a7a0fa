package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.replication.partition.PreloadBuilder;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/// Supplies the items that one partition of a new table had at a point in time. Each replica
/// rebuilds them for itself, so a restore writes nothing to the archive.
final class ArchivedRange implements PreloadSource {
  private final PointInTime archive;
  private final ScratchStore.Opener stores;
  private final Partitioning source;
  private final TableSchema table;
  private final Partition partition;
  private final PreloadBuilder items;

  /// The stored key from which no item has been added yet.
  private byte[] next;

  ArchivedRange(
      PointInTime archive,
      ScratchStore.Opener stores,
      Partitioning source,
      TableSchema table,
      Partition partition) {
    this.archive = archive;
    this.stores = stores;
    this.source = source;
    this.table = table;
    this.partition = partition;
    this.items = new PreloadBuilder(partition.group());
    this.next = PartitionKeys.items(partition).from();
  }

  @Override
  public void load(Target target) throws IOException {
    Partition remaining =
        new Partition(
            partition.group(), partition.table(), PartitionKeys.place(next), partition.to());
    archive.read(
        source,
        remaining::overlaps,
        () -> {
          target.reserveMemory();
          return stores.open();
        },
        (_, cursor) -> add(cursor, target));
    flush(target);
  }

  private void add(Cursor cursor, Target target) throws IOException {
    byte[] end = PartitionKeys.items(partition).to();
    while (cursor.next()) {
      ItemWrite put = BackupChunks.put(table, BinaryItem.wrap(cursor.value()));
      byte[] key = put.storedKey();
      if (Arrays.compareUnsigned(key, end) >= 0) {
        return;
      }
      if (Arrays.compareUnsigned(key, next) >= 0) {
        items.add(put, key);
        next = StoredKeys.successor(key);
      }
      if (items.isFull()) {
        flush(target);
      }
    }
  }

  private void flush(Target target) throws IOException {

    target.accept(List.of(items.take()));
  }
}
