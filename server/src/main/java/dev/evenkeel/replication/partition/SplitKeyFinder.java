package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Finds a split key that divides a partition into two non-empty parts of about equal size. Blocks
/// on disk I/O.
public final class SplitKeyFinder {
  /// A boundary between partition keys is preferred if its distance from the middle is at most the
  /// total size divided by this.
  static final int UNEVEN_DIVISOR = 8;

  /// Partitions up to this size are scanned. For larger ones the split key is estimated.
  private static final long READ_BYTES_MAX = 64L << 20;

  private final long half;
  private final long tolerance;

  /// Whether items with the same partition key must stay together.
  private final boolean keepsCollections;

  /// The best candidates so far: one on a partition key boundary and one at any item.
  private @Nullable Candidate atBoundary;

  private @Nullable Candidate anywhere;

  /// @param at the key without the table ID and kind prefix
  /// @param distance the distance from the middle, in bytes
  private record Candidate(Bytes at, long distance) {}

  private SplitKeyFinder(long bytes, boolean keepsCollections) {
    this.half = bytes / 2;
    this.tolerance = bytes / UNEVEN_DIVISOR;
    this.keepsCollections = keepsCollections;
  }

  /// Finds the split key.
  ///
  /// @param bytes the partition's size according to AWS's rules
  /// @return the key without the table ID and kind prefix, or null if the partition cannot be split
  public static @Nullable Bytes of(ItemStore store, Partition partition, long bytes)
      throws IOException {
    boolean keepsCollections = hasLocalIndexes(store, partition);
    if (bytes > READ_BYTES_MAX) {
      return SplitKeyEstimator.of(store, partition, keepsCollections);
    }
    SplitKeyFinder finder = new SplitKeyFinder(bytes, keepsCollections);
    finder.scan(store, PartitionKeys.items(partition));
    return finder.best();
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

  private void scan(ItemStore store, StoredKeys.Range items) throws IOException {
    long scannedBytes = 0;
    Bytes collection = new Bytes(new byte[0]);
    try (Cursor cursor = store.scan(items.from(), items.to(), false)) {
      while (!isFound(scannedBytes) && cursor.next()) {
        byte[] key = cursor.key();
        Bytes next = PartitionKeys.hash(key);
        long distance = Math.abs(half - scannedBytes);
        if (scannedBytes > 0 && !next.equals(collection)) {
          atBoundary = nearer(atBoundary, next, distance);
        }
        if (scannedBytes > 0) {
          anywhere = nearer(anywhere, PartitionKeys.place(key), distance);
        }
        collection = next;
        scannedBytes += BinaryItem.wrap(cursor.value()).size();
      }
    }
  }

  private static Candidate nearer(@Nullable Candidate known, Bytes at, long distance) {
    return known == null || distance < known.distance ? new Candidate(at, distance) : known;
  }

  /// Whether no later key can be closer to the middle than the best candidate.
  private boolean isFound(long scannedBytes) {
    Candidate known = keepsCollections ? atBoundary : anywhere;
    long next = scannedBytes - half;
    return next > tolerance && known != null && known.distance <= next;
  }

  private @Nullable Bytes best() {
    boolean usesBoundary =
        atBoundary != null && (keepsCollections || atBoundary.distance <= tolerance);
    Candidate best = usesBoundary || keepsCollections ? atBoundary : anywhere;
    return best == null ? null : best.at;
  }
}
