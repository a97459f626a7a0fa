package dev.evenkeel.data.codec;

import dev.evenkeel.data.codec.StoredKeys.Kind;
import dev.evenkeel.data.codec.StoredKeys.Range;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Maps partitions to their ranges of stored keys, and stored keys to partitions.
///
/// Per-item data is stored under the table ID, ordered by the hash of the partition key. Everything
/// else, such as change records and index metadata, is stored under the group ID. The keys and
/// ranges passed to this class are those of items, local index entries, collection sizes and locks.
public final class PartitionKeys {
  private PartitionKeys() {}

  /// Returns the group that stores the key.
  public static long group(Partitioning table, byte[] key) {
    return partition(table, key).group();
  }

  /// Returns the partition that stores the key.
  public static Partition partition(Partitioning table, byte[] key) {
    return table.partition(table.indexOf(key, prefixBytes(key)));
  }

  /// Returns the partitions that a range overlaps, in key order. There is always at least one.
  public static List<Partition> overlapping(Partitioning table, Range range) {
    int first = table.indexOf(range.from(), prefixBytes(range.from()));
    int last = first;
    while (last + 1 < table.count()
        && Arrays.compareUnsigned(
                withPosition(range.from(), table.partition(last + 1).from()), range.to())
            < 0) {
      last++;
    }
    return table.all().subList(first, last + 1);
  }

  /// Whether a range overlaps a partition of the same table.
  public static boolean intersects(Range range, Partition partition) {
    Range within = within(partition, range);
    return Arrays.compareUnsigned(within.from(), within.to()) < 0;
  }

  /// Returns the intersection of a range with a partition that it overlaps.
  public static Range within(Partition partition, Range range) {
    byte[] from = withPosition(range.from(), partition.from());
    byte[] to =
        partition.to().length() == 0 ? range.to() : withPosition(range.from(), partition.to());
    return new Range(
        Arrays.compareUnsigned(from, range.from()) > 0 ? from : range.from(),
        Arrays.compareUnsigned(to, range.to()) < 0 ? to : range.to());
  }

  /// Whether the key belongs to the partition.
  public static boolean isIn(Partition partition, byte[] key) {
    if (partition.isWhole()) {
      return true;
    }
    if (ByteBuffer.wrap(key).getLong() != partition.table()) {
      return ByteBuffer.wrap(key).getLong() == partition.group();
    }
    int at = prefixBytes(key);
    byte[] from = partition.from().array();
    byte[] to = partition.to().array();
    return Arrays.compareUnsigned(key, at, key.length, from, 0, from.length) >= 0
        && (to.length == 0 || Arrays.compareUnsigned(key, at, key.length, to, 0, to.length) < 0);
  }

  /// Whether the partition contains the entire range.
  public static boolean isIn(Partition partition, Range range) {
    if (partition.isWhole()) {
      return true;
    }
    Range within = within(partition, range);
    return Arrays.equals(within.from(), range.from()) && Arrays.equals(within.to(), range.to());
  }

  /// Returns the relative position of a stored key in the partition's item range, from 0 to 1.
  public static double fraction(Partition partition, byte[] key) {
    double from = fraction(partition.from().array(), 0);
    double to = partition.to().length() == 0 ? 1 : fraction(partition.to().array(), 0);
    int prefix = Long.BYTES + 1;
    double at = key.length < prefix ? 0 : key.length == prefix ? 1 : fraction(key, prefix);
    return Math.clamp((at - from) / (to - from), 0, 1);
  }

  /// Converts the hash at offset `at` to a fraction of the hash space.
  private static double fraction(byte[] bytes, int at) {
    int first = ByteBuffer.wrap(Arrays.copyOfRange(bytes, at, at + Integer.BYTES)).getInt();
    return Integer.toUnsignedLong(first) / (double) (1L << Integer.SIZE);
  }

  /// Returns the key range of the partition's items.
  public static Range items(Partition partition) {
    return within(partition, StoredKeys.all(partition.table(), Kind.ITEM));
  }

  /// Returns the key range of the partition's version records.
  public static Range versions(Partition partition) {
    return within(partition, StoredKeys.all(partition.table(), Kind.ITEM_VERSION));
  }

  /// Returns the key range of the partition's item locks.
  public static Range locks(Partition partition) {
    return within(partition, StoredKeys.all(partition.table(), Kind.LOCK));
  }

  /// Returns the ranges of all per-item data except locks, in key order.
  public static List<Range> ofItems(Partition partition) {
    List<Range> ranges = new ArrayList<>();
    ranges.add(versions(partition));
    ranges.add(items(partition));
    if (partition.isWhole()) {
      ranges.add(StoredKeys.all(partition.table(), Kind.LOCAL_INDEX_ENTRY));
    } else {
      for (int index = 1; index <= Limits.LOCAL_INDEXES_MAX; index++) {
        ranges.add(within(partition, StoredKeys.segment(partition.table(), index, 0, 1)));
      }
    }
    ranges.add(within(partition, StoredKeys.all(partition.table(), Kind.ITEM_COLLECTION_SIZE)));
    return ranges;
  }

  /// Returns the ranges of the data that is stored per group rather than per item, in key order.
  public static List<Range> ofGroup(Partition partition) {
    long group = partition.group();
    return List.of(
        new Range(
            StoredKeys.all(group, Kind.PARTITION_SCHEMA).from(),
            StoredKeys.all(group, Kind.LOCK).from()),
        new Range(
            StoredKeys.all(group, Kind.TRANSACTION_MARK).from(),
            StoredKeys.everything(group).to()));
  }

  /// Whether the two partitions have any key in common.
  public static boolean overlap(Partition one, Partition other) {
    return one.table() == other.table() && one.overlaps(other);
  }

  /// @param end a partition's upper bound; empty means unbounded
  private static boolean isBelow(Bytes from, Bytes end) {
    return end.length() == 0 || from.compareTo(end) < 0;
  }

  /// Whether the partition can be split at this position, leaving a non-empty range on each side.
  ///
  /// @param at a stored key without its table ID and kind
  public static boolean isWithin(Partition partition, Bytes at) {
    return partition.from().compareTo(at) < 0 && isBelow(at, partition.to());
  }

  /// Rounds a position down to one at which a table with local indexes can be split. Index entries
  /// are sorted by a different key than their items, so the two stay together only if no partition
  /// key is divided.
  public static Bytes betweenKeys(Bytes at) {
    return at.length() <= StoredKeys.HASH_BYTES
        ? at
        : new Bytes(Arrays.copyOf(at.array(), StoredKeys.HASH_BYTES));
  }

  /// Returns the key's position within its table: the bytes after the table ID and kind.
  public static Bytes place(byte[] key) {
    return new Bytes(Arrays.copyOfRange(key, prefixBytes(key), key.length));
  }

  /// Returns the partition key hash contained in a stored key.
  public static Bytes hash(byte[] key) {
    int prefix = prefixBytes(key);
    return new Bytes(Arrays.copyOfRange(key, prefix, prefix + StoredKeys.HASH_BYTES));
  }

  /// Returns the ranges of everything a node stores for a partition, in key order. They exclude
  /// other partitions of the same table.
  public static List<Range> everything(Partition partition) {
    if (partition.isWhole()) {
      return List.of(StoredKeys.everything(partition.table()));
    }
    List<Range> ranges = new ArrayList<>(ofItems(partition));
    ranges.add(locks(partition));
    ranges.add(StoredKeys.everything(partition.group()));
    return ranges;
  }

  /// Returns the ranges of everything stored for a partition, except the items that now belong to
  /// `parts`, the partitions split from it.
  public static List<Range> everythingBut(Partition partition, List<Partition> parts) {
    List<Partition> left = List.of(partition);
    for (Partition part : parts) {
      left = left.stream().flatMap(each -> without(each, part)).toList();
    }
    List<Range> ranges = new ArrayList<>(ofGroup(partition));
    for (Partition each : left) {
      ranges.addAll(ofItems(each));
      ranges.add(locks(each));
    }
    return ranges;
  }

  /// Returns the portions of `all` below and above `part`.
  private static Stream<Partition> without(Partition all, Partition part) {
    if (!overlap(all, part)) {
      return Stream.of(all);
    }
    List<Partition> left = new ArrayList<>(2);
    if (all.from().compareTo(part.from()) < 0) {
      left.add(new Partition(all.group(), all.table(), all.from(), part.from()));
    }
    if (part.to().length() > 0 && isBelow(part.to(), all.to())) {
      left.add(new Partition(all.group(), all.table(), part.to(), all.to()));
    }
    return left.stream();
  }

  /// Returns the table ID and kind of `key`, followed by `place`.
  private static byte[] withPosition(byte[] key, Bytes place) {
    int prefix = prefixBytes(key);
    return ByteBuffer.allocate(prefix + place.length())
        .put(key, 0, prefix)
        .put(place.array())
        .array();
  }

  /// In local index entries, the index number precedes the hash.
  private static int prefixBytes(byte[] key) {
    int prefix = Long.BYTES + 1;
    return StoredKeys.isOf(Kind.LOCAL_INDEX_ENTRY, key) ? prefix + 1 : prefix;
  }
}
