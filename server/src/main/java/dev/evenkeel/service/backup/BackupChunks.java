package dev.evenkeel.service.backup;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.service.archive.ChunkedObject;
import dev.evenkeel.service.archive.PackedRecords;
import dev.evenkeel.service.archive.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Reads and writes the chunks of a backup, which are archive objects containing items.
final class BackupChunks {
  private BackupChunks() {}

  static Backup.Part write(
      ObjectStore archive, String directory, Partition partition, Cursor items, Progress progress)
      throws IOException {
    long count = 0;
    long bytes = 0;
    try (ChunkedObject chunks = new ChunkedObject(archive, directory)) {
      while (items.next()) {
        byte[] item = items.value();
        chunks.add(item);
        count++;
        bytes += BinaryItem.wrap(item).size();
        progress.onRead(item.length);
      }
      return new Backup.Part(partition, directory, chunks.finish(), count, bytes);
    }
  }

  /// One object of a backup. Contains at least one item, in key order.
  record Chunk(String directory, int number) {
    /// @throws IOException if the chunk is missing or corrupt
    PackedRecords read(ObjectStore archive, LongConsumer onItem) throws IOException {
      return ChunkedObject.readPacked(archive, directory, number, onItem);
    }
  }

  /// Returns the chunks of the given backup parts, in key order.
  static List<Chunk> of(List<Backup.Part> parts) {
    List<Chunk> chunks = new ArrayList<>();
    for (Backup.Part part : parts) {
      for (int number = 0; number < part.chunks(); number++) {
        chunks.add(new Chunk(part.prefix(), number));
      }
    }
    return chunks;
  }

  static ItemWrite put(TableSchema table, BinaryItem item) {
    KeySchema.@Nullable KeyAttribute sort = table.keys().sort();
    AttributeValue partition = item.get(table.keys().partition().name());
    return new ItemWrite(
        table,
        Objects.requireNonNull(partition, "an item has its key"),
        sort == null ? null : item.get(sort.name()),
        null,
        new ItemWrite.Change.Put(item));
  }
}
