package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Estimates the split key of a partition that is too large to scan while a request waits. Uses the
/// store's range size estimates and a few key lookups.
final class SplitKeyEstimator {
  /// The search stops once the remaining interval is at most the total size divided by this.
  private static final int NEAR_DIVISOR = 64;

  private static final int KEY_BITS_MAX =
      Byte.SIZE
          * (StoredKeys.HASH_BYTES
              + 2 * (Limits.PARTITION_KEY_BYTES_MAX + Limits.SORT_KEY_BYTES_MAX));

  private final ItemStore store;
  private final Partition partition;
  private final long totalBytes;

  private SplitKeyEstimator(ItemStore store, Partition partition) {
    this.store = store;
    this.partition = partition;
    StoredKeys.Range items = PartitionKeys.items(partition);
    this.totalBytes = store.approximateBytes(items.from(), items.to());
  }

  /// Estimates the split key.
  ///
  /// @param keepsCollections whether items with the same partition key must stay together
  /// @return the key without the table ID and kind prefix, or null if none was found
  static @Nullable Bytes of(ItemStore store, Partition partition, boolean keepsCollections)
      throws IOException {
    return new SplitKeyEstimator(store, partition).find(keepsCollections);
  }

  private @Nullable Bytes find(boolean keepsCollections) throws IOException {
    byte[] first = keyFrom(partition.from());
    byte[] middle = keyFrom(searchMiddle());
    if (first == null || middle == null) {
      return null;
    }
    Bytes boundary = nearer(first, middle);
    if (keepsCollections
        || (boundary != null && distance(boundary) <= totalBytes / SplitKeyFinder.UNEVEN_DIVISOR)) {
      return boundary;
    }
    return Arrays.equals(first, middle) ? null : PartitionKeys.place(middle);
  }

  /// Searches bit by bit, to the required precision, for the last key that has at most half of the
  /// data before it.
  private Bytes searchMiddle() {
    byte[] key = new byte[0];
    long before = 0;
    long upTo = totalBytes;
    for (int bit = 0; bit < KEY_BITS_MAX && upTo - before > totalBytes / NEAR_DIVISOR; bit++) {
      byte[] next = Arrays.copyOf(key, bit / Byte.SIZE + 1);
      next[bit / Byte.SIZE] |= (byte) (0x80 >>> bit % Byte.SIZE);
      long below = bytesBefore(new Bytes(next));
      if (below <= totalBytes / 2) {
        key = next;
        before = below;
      } else {
        upTo = below;
      }
    }
    return new Bytes(key);
  }

  /// Of the two partition key boundaries around a key, returns the one closer to the middle.
  /// Returns null if either would leave one side empty.
  private @Nullable Bytes nearer(byte[] first, byte[] middle) throws IOException {
    Bytes begin = PartitionKeys.hash(middle);
    byte[] following = keyFrom(nextHash(begin));
    Bytes end = following == null ? null : PartitionKeys.hash(following);
    if (begin.equals(PartitionKeys.hash(first))) {
      return end;
    }
    return end == null || distance(begin) <= distance(end) ? begin : end;
  }

  private long distance(Bytes key) {
    return Math.abs(totalBytes / 2 - bytesBefore(key));
  }

  /// Returns the estimated size of the data before a key.
  private long bytesBefore(Bytes key) {
    boolean isEnd = partition.to().length() > 0 && key.compareTo(partition.to()) >= 0;
    if (isEnd || key.compareTo(partition.from()) <= 0) {
      return isEnd ? totalBytes : 0;
    }
    StoredKeys.Range range = items(partition.from(), key);
    return store.approximateBytes(range.from(), range.to());
  }

  private byte @Nullable [] keyFrom(@Nullable Bytes key) throws IOException {
    if (key == null) {
      return null;
    }
    Bytes from = key.compareTo(partition.from()) < 0 ? partition.from() : key;
    StoredKeys.Range range = items(from, partition.to());
    try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
      return cursor.next() ? cursor.key() : null;
    }
  }

  private StoredKeys.Range items(Bytes from, Bytes to) {
    return PartitionKeys.items(new Partition(partition.group(), partition.table(), from, to));
  }

  /// Returns the next hash value, or null after the last one.
  private static @Nullable Bytes nextHash(Bytes hash) {
    byte[] next = hash.array().clone();
    for (int i = next.length - 1; i >= 0; i--) {
      if (++next[i] != 0) {
        return new Bytes(next);
      }
    }
    return null;
  }
}
