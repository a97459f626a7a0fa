package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.partition.PreloadBuilder;
import dev.evenkeel.service.archive.PackedRecords;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Reads the items of a backup that belong to one partition of a new table, regardless of how the
/// source was partitioned.
final class BackupRange implements PreloadSource {

  /// A load that reads less than this needs no reservation of memory.
  private static final long SMALL_BYTES = 1 << 20;

  /// What a chunk holds for each item besides its names and values.
  private static final int ITEM_OVERHEAD = 16;

  private final ObjectStore archive;
  private final TableSchema table;
  private final StoredKeys.Range range;
  private final PreloadBuilder items;
  private final List<BackupChunks.Chunk> chunks;
  private final long bytes;

  /// Receives the size of each item that is read.
  private final LongConsumer onItem;

  /// Index of the next chunk, or negative if the first chunk has not been located yet.
  private int next;

  /// The stored key from which no item has been added yet.
  private byte[] nextKey;

  BackupRange(
      ObjectStore archive,
      List<Backup.Part> backup,
      TableSchema table,
      Partition partition,
      LongConsumer onItem) {
    this.onItem = onItem;
    this.archive = archive;
    this.table = table;
    this.range = PartitionKeys.items(partition);
    this.items = new PreloadBuilder(partition.group());
    List<Backup.Part> parts =
        backup.stream()
            .filter(part -> part.partition().overlaps(partition))
            .sorted(Comparator.comparing(part -> part.partition().from()))
            .toList();
    this.chunks = BackupChunks.of(parts);
    this.bytes =
        parts.stream().mapToLong(part -> part.bytes() + ITEM_OVERHEAD * part.items()).sum();
    this.nextKey = range.from();
    this.next =
        chunks.isEmpty() || parts.getFirst().partition().from().equals(partition.from()) ? 0 : -1;
  }

  @Override
  public void load(Target target) throws IOException {
    if (bytes >= SMALL_BYTES) {
      target.reserveMemory();
    }
    while (next < chunks.size()) {
      // Lets the target wait for disk space before a chunk is read.
      target.accept(List.of());
      next = next < 0 ? first() : next;
      next = loadChunk(target) ? next + 1 : chunks.size();
    }
  }

  /// Passes on this partition's items from the next chunk, and returns whether more may follow.
  private boolean loadChunk(Target target) throws IOException {
    PackedRecords chunk = chunks.get(next).read(archive, onItem);
    byte @Nullable [] item = chunk.poll();
    for (; item != null; item = chunk.poll()) {
      ItemWrite put = put(item);
      byte[] key = put.storedKey();
      if (Arrays.compareUnsigned(key, range.to()) >= 0) {
        break;
      }
      if (!isBefore(key)) {
        items.add(put, key);
        nextKey = StoredKeys.successor(key);
      }
      if (items.isFull()) {
        target.accept(List.of(items.take()));
      }
    }
    target.accept(List.of(items.take()));
    return item == null;
  }

  private ItemWrite put(byte[] item) {
    return BackupChunks.put(table, BinaryItem.wrap(item));
  }

  private byte[] lastKey(BackupChunks.Chunk chunk) throws IOException {
    PackedRecords records = chunk.read(archive, onItem);
    byte[] last = Objects.requireNonNull(records.poll(), "a chunk has an item");
    for (byte @Nullable [] item = last; item != null; item = records.poll()) {
      last = item;
    }
    return put(last).storedKey();
  }

  /// Finds, by binary search, the first chunk that does not end before the partition. Falls back to
  /// the last chunk.
  private int first() throws IOException {
    int low = 0;
    int high = chunks.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(lastKey(chunks.get(middle)))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isBefore(byte[] key) {
    return Arrays.compareUnsigned(key, nextKey) < 0;
  }
}
