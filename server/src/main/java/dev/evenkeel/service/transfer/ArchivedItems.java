package dev.evenkeel.service.transfer;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.service.archive.PartitionRebuilder;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.backup.PointInTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Reads one key range of an exported table from the archive, in key order. Methods block.
record ArchivedItems(Share share, Partition range) {
  interface Receiver<T> {
    void accept(T value) throws IOException;
  }

  /// Reads the items at the export's time.
  void all(Receiver<BinaryItem> receiver) throws IOException {
    read(
        share.backup(),
        range,
        UnaryOperator.identity(),
        (_, items) -> {
          while (items.key != null) {
            BinaryItem item = items.take();
            share.meter().add(item.size());
            receiver.accept(item);
          }
        });
  }

  /// Reads the items that differ between the start and the end of an incremental export. Comparing
  /// two states, instead of following the log, keeps transactions whole at both times.
  void changes(Receiver<ItemFormats.Change> receiver) throws IOException {
    @Nullable Backup base = share.archive().backups().find(Transfer.baseId(share.transfer().id()));
    if (base == null) {
      throw new IOException("the start of the export is no longer retained");
    }
    long fromMicros = micros(base);
    read(
        base,
        range,
        UnaryOperator.identity(),
        (part, before) -> {
          try (ScratchStore times = share.archive().stores().open()) {
            read(
                share.backup(),
                part,
                rebuilder ->
                    rebuilder.observing(
                        fromMicros, command -> recordTimes(command, fromMicros, times.store())),
                (child, after) ->
                    compare(
                        before, after, PartitionKeys.items(child).to(), times.store(), receiver));
          }
        });
  }

  private static long micros(Backup backup) {
    return Objects.requireNonNull(backup.moment()).micros();
  }

  private void recordTimes(Command command, long fromMicros, ItemStore times) throws IOException {
    if (command.commitMicros() <= fromMicros) {
      return;
    }
    StoredKeys.Range items = PartitionKeys.items(range);
    byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(command.commitMicros()).array();
    List<byte[]> pairs = new ArrayList<>();
    for (Command.Mutation mutation : command.mutations()) {
      byte @Nullable [] key =
          switch (mutation) {
            case Command.Mutation.Put(var written, _) -> written;
            case Command.Mutation.Delete(var deleted) -> deleted;
            default -> null;
          };
      if (key != null
          && Arrays.compareUnsigned(key, items.from()) >= 0
          && Arrays.compareUnsigned(key, items.to()) < 0) {
        pairs.addAll(List.of(key, time));
      }
    }
    ScratchStore.put(times, pairs);
  }

  /// Compares the keys up to `end`. The partition of the earlier items may have been split since.
  private void compare(
      Items before, Items after, byte[] end, ItemStore times, Receiver<ItemFormats.Change> receiver)
      throws IOException {
    KeySchema keys = share.backup().table().schema().keys();
    while (true) {
      byte[] old =
          before.key == null || Arrays.compareUnsigned(before.key, end) >= 0 ? end : before.key;
      byte[] current = Objects.requireNonNullElse(after.key, end);
      int order = Arrays.compareUnsigned(old, current);
      if (order == 0 && after.key == null) {
        return;
      }
      @Nullable BinaryItem oldItem = order <= 0 ? before.take() : null;
      @Nullable BinaryItem newItem = order >= 0 ? after.take() : null;
      share.meter().add(BinaryItem.sizeOf(newItem));
      if (!Objects.equals(oldItem, newItem)) {
        // A transaction that had committed by the end may have reached this item's log only later.
        byte @Nullable [] time = times.get(order <= 0 ? old : current);
        receiver.accept(
            new ItemFormats.Change(
                VersionedItem.key(keys, Objects.requireNonNullElse(newItem, oldItem)),
                time == null ? micros(share.backup()) : ByteBuffer.wrap(time).getLong(),
                oldItem,
                newItem));
      }
    }
  }

  private interface Visitor {
    /// @param part the part of the wanted range that one partition had
    void visit(Partition part, Items items) throws IOException;
  }

  private void read(
      Backup backup, Partition wanted, UnaryOperator<PartitionRebuilder> configure, Visitor visitor)
      throws IOException {
    try (PointInTime archive =
        new PointInTime(share.archive(), Objects.requireNonNull(backup.moment()))) {
      archive.read(
          backup.table().schema().partitioning(),
          wanted::overlaps,
          share.archive().stores(),
          configure,
          (partition, cursor) -> {
            Partition part = intersection(partition, wanted);
            visitor.visit(part, new Items(cursor, PartitionKeys.items(part)));
          });
    }
  }

  private static Partition intersection(Partition one, Partition other) {
    boolean endsFirst =
        other.to().length() == 0 || (one.to().length() > 0 && one.to().compareTo(other.to()) < 0);
    return new Partition(
        0,
        one.table(),
        one.from().compareTo(other.from()) > 0 ? one.from() : other.from(),
        endsFirst ? one.to() : other.to());
  }

  /// A cursor that is limited to a range, and positioned on its next item.
  private final class Items {
    private final Cursor cursor;
    private final StoredKeys.Range keys;

    /// Null at the end.
    private byte @Nullable [] key;

    Items(Cursor cursor, StoredKeys.Range keys) throws IOException {
      this.cursor = cursor;
      this.keys = keys;
      do {
        advance();
      } while (key != null && Arrays.compareUnsigned(key, keys.from()) < 0);
    }

    BinaryItem take() throws IOException {
      BinaryItem item = BinaryItem.wrap(cursor.value());
      share.charge(item.bytes().length);
      advance();
      return item;
    }

    private void advance() throws IOException {
      share.charge(key == null ? 0 : key.length);
      byte @Nullable [] next = cursor.next() ? cursor.key() : null;
      key = next != null && Arrays.compareUnsigned(next, keys.to()) < 0 ? next : null;
    }
  }
}
