package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.VersionPage;
import dev.evenkeel.cluster.message.VersionedItem;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.ItemVersion;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the items and tombstones of a global table's partition in key order, each with its
/// version.
///
/// Items and version records have separate cursors. Create the scan on the replica's serial
/// executor, so that both cursors see the same state. It can then be read on any one thread.
public final class VersionScan implements AutoCloseable {
  private static final Bytes END = new Bytes(new byte[0]);

  private final Cursor items;
  private final Cursor versions;
  private final long floor;

  /// A page with the attributes of each entry.
  ///
  /// @param items in the order of the entries
  public record Result(VersionPage page, List<VersionedItem> items) {}

  /// Opens the part of a range that is within the partition.
  ///
  /// @param to empty if unbounded
  public VersionScan(ItemStore store, Partition partition, Bytes from, Bytes to, long floor)
      throws IOException {
    this.floor = floor;
    this.items = open(store, partition, StoredKeys.Kind.ITEM, from, to);
    try {
      this.versions = open(store, partition, StoredKeys.Kind.ITEM_VERSION, from, to);
    } catch (IOException e) {
      items.close();
      throw e;
    }
  }

  private static Cursor open(
      ItemStore store, Partition partition, StoredKeys.Kind kind, Bytes from, Bytes to)
      throws IOException {
    long table = partition.table();
    byte[] end =
        to.length() == 0 ? StoredKeys.all(table, kind).to() : StoredKeys.at(table, kind, to);
    StoredKeys.Range range =
        PartitionKeys.within(
            partition, new StoredKeys.Range(StoredKeys.at(table, kind, from), end));
    return store.scanOnce(range.from(), range.to());
  }

  /// Reads the first page. Blocks on disk I/O.
  ///
  /// @param bytesMax the size limit, which only the last entry may exceed
  public Result read(int entriesMax, long bytesMax) throws IOException {
    List<VersionPage.Entry> entries = new ArrayList<>();
    List<VersionedItem> found = new ArrayList<>();
    long bytes = 0;
    @Nullable Bytes item = advance(items);
    @Nullable Bytes version = advance(versions);
    while (item != null || version != null) {
      Bytes place =
          Objects.requireNonNull(
              version == null || (item != null && item.compareTo(version) < 0) ? item : version);
      if (entries.size() >= entriesMax || bytes >= bytesMax) {
        return new Result(new VersionPage(floor, entries, place), found);
      }
      VersionRecord record = new VersionRecord(ItemVersion.ZERO, null);
      if (Objects.equals(place, version)) {
        record = VersionRecord.decode(versions.value());
        version = advance(versions);
      }
      boolean exists = Objects.equals(place, item);
      @Nullable BinaryItem attributes =
          exists ? BinaryItem.wrap(items.value()) : record.deletedKey();
      item = exists ? advance(items) : item;
      // A version with neither an item nor a tombstone is damage, which the peers find as a missing
      // item.
      if (attributes != null) {
        found.add(new VersionedItem(attributes, record.version(), !exists));
        entries.add(VersionPage.Entry.of(place, found.getLast()));
        bytes += place.length() + attributes.bytes().length;
      }
    }
    return new Result(new VersionPage(floor, entries, END), found);
  }

  private static @Nullable Bytes advance(Cursor cursor) throws IOException {
    return cursor.next() ? PartitionKeys.place(cursor.key()) : null;
  }

  @Override
  public void close() {
    items.close();
    versions.close();
  }
}
