package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.PreloadBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;

/// Reads the items of a backup that belong to one partition of a new table, regardless of how the
/// source was partitioned.
final class BackupRange implements PreloadSource {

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
    this.bytes = parts.stream().mapToLong(Backup.Part::bytes).sum();
    this.next =
        chunks.isEmpty() || parts.getFirst().partition().from().equals(partition.from()) ? 0 : -1;
  }

  @Override
  public void load(Target target) throws IOException {
    if (bytes >= 1 << 20) {
      target.reserveMemory();
    }
    while (next < chunks.size()) {
      // Lets the target wait for disk space before a chunk is read.
      target.accept(List.of());
      target.accept(next());
    }
  }

  /// Returns the commands that store this partition's items from the next chunk.
  private List<Command> next() throws IOException {
    if (next < 0) {
      next = first();
    }
    List<Command> commands = new ArrayList<>();
    int following = next + 1;
    long added = 0;
    for (ItemWrite put : chunks.get(next).read(archive, table, onItem)) {
      byte[] key = put.storedKey();
      if (Arrays.compareUnsigned(key, range.to()) >= 0) {
        following = chunks.size();
        break;
      }
      if (!isBefore(key)) {
        items.add(put, key);
        added += put.bytes();
      }
      if (added >= COMMAND_BYTES) {
        commands.add(items.take());
        added = 0;
      }
    }
    commands.add(items.take());
    next = following;
    return commands;
  }

  /// Finds, by binary search, the first chunk that does not end before the partition. Falls back to
  /// the last chunk.
  private int first() throws IOException {
    int low = 0;
    int high = chunks.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isBefore(chunks.get(middle).read(archive, table, onItem).getLast().storedKey())) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private boolean isBefore(byte[] key) {
    return Arrays.compareUnsigned(key, range.from()) < 0;
  }
}
