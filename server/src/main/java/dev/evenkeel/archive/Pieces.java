package dev.evenkeel.archive;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Backup;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.storage.Cursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Reads and writes the chunks of a backup, which are archive objects containing items.
final class Pieces {
  private Pieces() {}

  static String folder(Backup backup) {
    return "backups/" + backup.id() + "/";
  }

  /// Writes a partition's items and adds them to a backup. Discards them if the backup was deleted
  /// or another node added the partition first.
  ///
  /// @param items a cursor over the partition's stored items
  /// @param chance a random number that distinguishes this attempt from those of crashed nodes
  /// @param isClosed whether the write should be aborted
  static void save(
      ArchiveParts parts,
      Backup backup,
      Partition partition,
      Cursor items,
      int chance,
      BooleanSupplier isClosed)
      throws IOException {
    String folder = folder(backup) + partition.group() + "-" + Integer.toHexString(chance);
    Backup.Part part = write(parts.outlet(), folder, partition, items, isClosed);
    @Nullable Backup after = parts.backups().change(backup.id(), now -> now.plus(part));
    if (after == null || after.parts().stream().noneMatch(each -> each.folder().equals(folder))) {
      parts.archive().objects().deleteAll(folder + "/");
    }
  }

  private static Backup.Part write(
      Outlet archive, String folder, Partition partition, Cursor items, BooleanSupplier isClosed)
      throws IOException {
    long count = 0;
    long bytes = 0;
    try (Series pieces = new Series(archive, folder)) {
      while (items.next()) {
        byte[] item = items.value();
        pieces.add(item);
        count++;
        bytes += BinaryItem.wrap(item).size();
        if (isClosed.getAsBoolean()) {
          throw new IOException("the node is shutting down");
        }
      }
      return new Backup.Part(partition, folder, pieces.finish(), count, bytes);
    }
  }

  /// One object of a backup. Contains at least one item, in key order.
  record Piece(String folder, int number) {
    /// Returns the chunk's items as writes to a table.
    ///
    /// @throws IOException if the chunk is missing or corrupt
    List<ItemWrite> read(ObjectStore archive, TableSchema table) throws IOException {
      List<ItemWrite> puts = new ArrayList<>();
      for (byte[] item : Series.read(archive, folder, number)) {
        puts.add(put(table, BinaryItem.wrap(item)));
      }
      return puts;
    }
  }

  /// Returns the chunks of the given backup parts, in key order.
  static List<Piece> of(List<Backup.Part> parts) {
    List<Piece> pieces = new ArrayList<>();
    for (Backup.Part part : parts) {
      for (int number = 0; number < part.pieces(); number++) {
        pieces.add(new Piece(part.folder(), number));
      }
    }
    return pieces;
  }

  private static ItemWrite put(TableSchema table, BinaryItem item) {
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
