package dev.evenkeel.partition;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Finds a split key that divides a partition into two non-empty parts of about equal size. Blocks
/// on disk I/O.
public final class Middle {
  /// A boundary between partition keys is preferred if its distance from the middle is at most the
  /// total size divided by this.
  static final int UNEVEN_DIVISOR = 8;

  /// Partitions up to this size are scanned. For larger ones the split key is estimated.
  private static final long READ_BYTES_MAX = 64L << 20;

  private final long half;
  private final long tolerated;

  /// Whether items with the same partition key must stay together.
  private final boolean onlyBetween;

  /// The best candidates so far: one on a partition key boundary and one at any item.
  private @Nullable Place between;

  private @Nullable Place anywhere;

  /// @param at the key without the table ID and kind prefix
  /// @param distance the distance from the middle, in bytes
  private record Place(Bytes at, long distance) {}

  private Middle(long bytes, boolean onlyBetween) {
    this.half = bytes / 2;
    this.tolerated = bytes / UNEVEN_DIVISOR;
    this.onlyBetween = onlyBetween;
  }

  /// Finds the split key.
  ///
  /// @param bytes the partition's size according to AWS's rules
  /// @return the key without the table ID and kind prefix, or null if the partition cannot be split
  public static @Nullable Bytes of(ItemStore store, Partition partition, long bytes)
      throws IOException {
    boolean onlyBetween = hasLocalIndexes(store, partition);
    if (bytes > READ_BYTES_MAX) {
      return RoughMiddle.of(store, partition, onlyBetween);
    }
    Middle middle = new Middle(bytes, onlyBetween);
    middle.look(store, PartitionKeys.items(partition));
    return middle.best();
  }

  /// Local index entries sort differently from their items, so the two stay together only if item
  /// collections are never split. Only tables with local indexes store collection sizes.
  private static boolean hasLocalIndexes(ItemStore store, Partition partition) throws IOException {
    StoredKeys.Range sizes =
        PartitionKeys.within(
            partition, StoredKeys.all(partition.table(), StoredKeys.Kind.ITEM_COLLECTION_SIZE));
    try (Cursor cursor = store.scan(sizes.from(), sizes.to(), false)) {
      return cursor.next();
    }
  }

  private void look(ItemStore store, StoredKeys.Range items) throws IOException {
    long passed = 0;
    Bytes collection = new Bytes(new byte[0]);
    try (Cursor cursor = store.scan(items.from(), items.to(), false)) {
      while (!isFound(passed) && cursor.next()) {
        byte[] key = cursor.key();
        Bytes next = PartitionKeys.hash(key);
        long distance = Math.abs(half - passed);
        if (passed > 0 && !next.equals(collection)) {
          between = nearer(between, next, distance);
        }
        if (passed > 0) {
          anywhere = nearer(anywhere, PartitionKeys.place(key), distance);
        }
        collection = next;
        passed += BinaryItem.wrap(cursor.value()).size();
      }
    }
  }

  private static Place nearer(@Nullable Place known, Bytes at, long distance) {
    return known == null || distance < known.distance ? new Place(at, distance) : known;
  }

  /// Whether no later key can be closer to the middle than the best candidate.
  private boolean isFound(long passed) {
    Place known = onlyBetween ? between : anywhere;
    long next = passed - half;
    return next > tolerated && known != null && known.distance <= next;
  }

  private @Nullable Bytes best() {
    boolean isBetween = between != null && (onlyBetween || between.distance <= tolerated);
    Place best = isBetween || onlyBetween ? between : anywhere;
    return best == null ? null : best.at;
  }
}
