package dev.evenkeel.partition;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Limits;
import dev.evenkeel.model.Partition;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Estimates the split key of a partition that is too large to scan while a request waits. Uses the
/// store's range size estimates and a few key lookups.
final class RoughMiddle {
  /// The search stops once the remaining interval is at most the total size divided by this.
  private static final int NEAR_DIVISOR = 64;

  private static final int PLACE_BITS_MAX =
      Byte.SIZE
          * (StoredKeys.HASH_BYTES
              + 2 * (Limits.PARTITION_KEY_BYTES_MAX + Limits.SORT_KEY_BYTES_MAX));

  private final ItemStore store;
  private final Partition partition;
  private final long all;

  private RoughMiddle(ItemStore store, Partition partition) {
    this.store = store;
    this.partition = partition;
    StoredKeys.Range items = PartitionKeys.items(partition);
    this.all = store.approximateBytes(items.from(), items.to());
  }

  /// Estimates the split key.
  ///
  /// @param onlyBetween whether items with the same partition key must stay together
  /// @return the key without the table ID and kind prefix, or null if none was found
  static @Nullable Bytes of(ItemStore store, Partition partition, boolean onlyBetween)
      throws IOException {
    return new RoughMiddle(store, partition).find(onlyBetween);
  }

  private @Nullable Bytes find(boolean onlyBetween) throws IOException {
    byte[] first = keyFrom(partition.from());
    byte[] middle = keyFrom(half());
    if (first == null || middle == null) {
      return null;
    }
    Bytes between = nearer(first, middle);
    if (onlyBetween || (between != null && distance(between) <= all / Middle.UNEVEN_DIVISOR)) {
      return between;
    }
    return Arrays.equals(first, middle) ? null : PartitionKeys.place(middle);
  }

  /// Searches bit by bit, to the required precision, for the last key that has at most half of the
  /// data before it.
  private Bytes half() {
    byte[] place = new byte[0];
    long before = 0;
    long upTo = all;
    for (int bit = 0; bit < PLACE_BITS_MAX && upTo - before > all / NEAR_DIVISOR; bit++) {
      byte[] next = Arrays.copyOf(place, bit / Byte.SIZE + 1);
      next[bit / Byte.SIZE] |= (byte) (0x80 >>> bit % Byte.SIZE);
      long below = below(new Bytes(next));
      if (below <= all / 2) {
        place = next;
        before = below;
      } else {
        upTo = below;
      }
    }
    return new Bytes(place);
  }

  /// Of the two partition key boundaries around a key, returns the one closer to the middle.
  /// Returns null if either would leave one side empty.
  private @Nullable Bytes nearer(byte[] first, byte[] middle) throws IOException {
    Bytes begin = PartitionKeys.hash(middle);
    byte[] following = keyFrom(behind(begin));
    Bytes end = following == null ? null : PartitionKeys.hash(following);
    if (begin.equals(PartitionKeys.hash(first))) {
      return end;
    }
    return end == null || distance(begin) <= distance(end) ? begin : end;
  }

  private long distance(Bytes place) {
    return Math.abs(all / 2 - below(place));
  }

  /// Returns the estimated size of the data before a key.
  private long below(Bytes place) {
    boolean isEnd = partition.to().length() > 0 && place.compareTo(partition.to()) >= 0;
    if (isEnd || place.compareTo(partition.from()) <= 0) {
      return isEnd ? all : 0;
    }
    StoredKeys.Range range = items(partition.from(), place);
    return store.approximateBytes(range.from(), range.to());
  }

  private byte @Nullable [] keyFrom(@Nullable Bytes place) throws IOException {
    if (place == null) {
      return null;
    }
    Bytes from = place.compareTo(partition.from()) < 0 ? partition.from() : place;
    StoredKeys.Range range = items(from, partition.to());
    try (Cursor cursor = store.scan(range.from(), range.to(), false)) {
      return cursor.next() ? cursor.key() : null;
    }
  }

  private StoredKeys.Range items(Bytes from, Bytes to) {
    return PartitionKeys.items(new Partition(partition.group(), partition.table(), from, to));
  }

  /// Returns the next hash value, or null after the last one.
  private static @Nullable Bytes behind(Bytes hash) {
    byte[] next = hash.array().clone();
    for (int i = next.length - 1; i >= 0; i--) {
      if (++next[i] != 0) {
        return new Bytes(next);
      }
    }
    return null;
  }
}
