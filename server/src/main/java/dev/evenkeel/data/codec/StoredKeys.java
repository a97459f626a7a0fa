package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.KeySchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Builds the stored keys of a table's items and local index entries, and the ranges that Query and
/// Scan read. All ranges are `[from, to)` in unsigned byte order. The package documentation
/// describes the format.
public final class StoredKeys {
  /// Length of the hash at the start of every key in a partition's key space.
  public static final int HASH_BYTES = 16;

  private static final int KEY_BYTES_TYPICAL = 96;

  /// Length of the table ID plus the kind byte.
  private static final int PREFIX_BYTES = Long.BYTES + 1;

  /// A prototype that is only ever cloned, because cloning is cheaper than looking up the
  /// algorithm.
  private static final MessageDigest MD5 = md5();

  private StoredKeys() {}

  /// The type of record stored under a key. The numbers are persisted and must never change.
  public enum Kind {
    /// Sorts below the kinds that belong to a group, because it belongs to an item.
    ITEM_VERSION(0),
    ITEM(1),
    LOCAL_INDEX_ENTRY(2),
    ITEM_COLLECTION_SIZE(3),
    PARTITION_SCHEMA(4),
    CHANGE_RECORD(5),
    EXPIRY_ENTRY(6),
    EXPIRY_BACKFILL(7),
    LOCK(8),
    TRANSACTION_MARK(9),
    TRANSACTION_EPOCH(10),
    PARENT_RECORD(11),
    INDEX_POSITION(12),
    STREAM(13),
    TRIM_POSITION(14),
    SPLIT_RECORD(15),
    REPLICA_STATE(16),
    LOST_RANGE(17),
    REPLICATION_STATE(18),
    BULK_POSITION(24);

    private final byte number;

    Kind(int number) {
      this.number = (byte) number;
    }
  }

  /// Whether the key belongs to a table item or a global index entry.
  public static boolean isItem(byte[] key) {
    return key[Long.BYTES] == Kind.ITEM.number;
  }

  /// A range of stored keys: `[from, to)`.
  @SuppressWarnings("ArrayRecordComponent")
  public record Range(byte[] from, byte[] to) {}

  /// Returns the key of an item.
  public static byte[] item(long table, AttributeValue partition, @Nullable AttributeValue sort) {
    ByteArrayOutputStream out = start(table, Kind.ITEM);
    collection(partition, out);
    if (sort != null) {
      KeyOrder.write(sort, out);
    }
    return out.toByteArray();
  }

  /// Returns the key attributes of the item at a position; see [PartitionKeys#place].
  ///
  /// @throws IOException if the position is not that of an item
  public static BinaryItem keyAt(KeySchema keys, Bytes place) throws IOException {
    try {
      ByteBuffer in = ByteBuffer.wrap(place.array()).position(HASH_BYTES);
      Map<String, AttributeValue> values = new LinkedHashMap<>();
      keys.attributes().forEach(key -> values.put(key.name(), KeyOrder.read(key.type(), in)));
      return BinaryItem.of(values);
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("invalid stored key", e);
    }
  }

  /// Returns the partition key in the key of an item, if that is a string without NUL characters
  /// and there is no sort key.
  public static String textKey(byte[] item) {
    int start = PREFIX_BYTES + HASH_BYTES;
    return new String(
        item, start, item.length - start - KeyOrder.END_BYTES, StandardCharsets.UTF_8);
  }

  /// Returns the key of a local secondary index entry.
  ///
  /// @param index the index's number within its table
  public static byte[] localIndexEntry(
      long table,
      AttributeValue partition,
      int index,
      AttributeValue indexSort,
      @Nullable AttributeValue tableSort) {
    ByteArrayOutputStream out = startIndex(table, index);
    collection(partition, out);
    KeyOrder.write(indexSort, out);
    if (tableSort != null) {
      KeyOrder.write(tableSort, out);
    }
    return out.toByteArray();
  }

  /// Returns the key of a global secondary index entry, which the index partition stores like an
  /// item.
  ///
  /// @param index the index ID
  /// @param partition the index's partition key values
  /// @param rest the index's sort key values, followed by the table's key values
  public static byte[] globalIndexEntry(
      long index, List<AttributeValue> partition, List<AttributeValue> rest) {
    ByteArrayOutputStream out = start(index, Kind.ITEM);
    collection(partition, out);
    rest.forEach(value -> KeyOrder.write(value, out));
    return out.toByteArray();
  }

  /// Returns the range of global index entries that have the given partition key values.
  public static Range collection(long index, List<AttributeValue> partition) {
    ByteArrayOutputStream out = start(index, Kind.ITEM);
    collection(partition, out);
    byte[] from = out.toByteArray();
    return new Range(from, after(from));
  }

  /// Returns the key that records how far a global index has applied the changes of a base table
  /// partition.
  ///
  /// @param base the base table partition
  public static byte[] indexPosition(long index, long base) {
    return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES)
        .put(start(index, Kind.INDEX_POSITION).toByteArray())
        .putLong(base)
        .array();
  }

  /// Returns the key of the counter that tracks an item collection's size in bytes.
  public static byte[] itemCollectionSize(long table, AttributeValue partition) {
    ByteArrayOutputStream out = start(table, Kind.ITEM_COLLECTION_SIZE);
    collection(partition, out);
    return out.toByteArray();
  }

  /// Returns the key of a partition's schema: its index, stream and TTL settings.
  public static byte[] partitionSchema(long group) {
    return start(group, Kind.PARTITION_SCHEMA).toByteArray();
  }

  /// Returns the key of the change record for one item change.
  ///
  /// @param slot the slot of the log entry that made the change
  /// @param number the position of the change within that entry
  public static byte[] changeRecord(long group, long slot, int number) {
    return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES + Integer.BYTES)
        .put(start(group, Kind.CHANGE_RECORD).toByteArray())
        .putLong(slot)
        .putInt(number)
        .array();
  }

  /// Returns the key of the entry that records when an item expires.
  ///
  /// @param second the expiry time in epoch seconds; not negative
  /// @param item the item's stored key
  public static byte[] expiryEntry(long group, long second, byte[] item) {
    return ByteBuffer.allocate(item.length + Long.BYTES)
        .put(start(group, Kind.EXPIRY_ENTRY).toByteArray())
        .putLong(second)
        .put(item, PREFIX_BYTES, item.length - PREFIX_BYTES)
        .array();
  }

  /// Returns the expiry time in an expiry entry's key, in epoch seconds.
  public static long expirySecond(byte[] entry) {
    return ByteBuffer.wrap(entry).getLong(PREFIX_BYTES);
  }

  /// Returns the stored key of the item that an expiry entry refers to.
  public static byte[] expiringItem(long table, byte[] entry) {
    byte[] item = Arrays.copyOfRange(entry, Long.BYTES, entry.length);
    ByteBuffer.wrap(item).putLong(table).put(Kind.ITEM.number);
    return item;
  }

  /// Returns the range of expiry entries for the epoch seconds `[from, to)`.
  public static Range expiryEntries(long group, long from, long to) {
    return new Range(expiryBound(group, from), expiryBound(group, to));
  }

  private static byte[] expiryBound(long group, long second) {
    return ByteBuffer.allocate(PREFIX_BYTES + Long.BYTES)
        .put(start(group, Kind.EXPIRY_ENTRY).toByteArray())
        .putLong(second)
        .array();
  }

  /// Returns the key that tracks a partition's progress in backfilling expiry entries for existing
  /// items.
  public static byte[] expiryBackfill(long group) {
    return start(group, Kind.EXPIRY_BACKFILL).toByteArray();
  }

  /// Returns the key that records where a stream starts or ends in a partition's log.
  public static byte[] streamBound(long group, String label, boolean end) {
    ByteArrayOutputStream out = start(group, Kind.STREAM);
    out.writeBytes(label.getBytes(StandardCharsets.UTF_8));
    out.write(0);
    out.write(end ? 1 : 0);
    return out.toByteArray();
  }

  /// Returns the key that records where a shard starts in a partition's log. It sorts after the
  /// stream's bounds.
  public static byte[] shardStart(long group, String label, long millis) {
    ByteArrayOutputStream out = start(group, Kind.STREAM);
    out.writeBytes(label.getBytes(StandardCharsets.UTF_8));
    out.writeBytes(ByteBuffer.allocate(2 + Long.BYTES).putShort((short) 2).putLong(millis).array());
    return out.toByteArray();
  }

  /// Returns the key of the position up to which a partition has trimmed its change records.
  public static byte[] trimPosition(long group) {
    return start(group, Kind.TRIM_POSITION).toByteArray();
  }

  /// Returns the key of the lock on an item.
  ///
  /// @param item the item's stored key
  public static byte[] lock(byte[] item) {
    byte[] key = item.clone();
    key[Long.BYTES] = Kind.LOCK.number;
    return key;
  }

  /// Returns the key of an item's version record.
  ///
  /// @param item the item's stored key
  public static byte[] version(byte[] item) {
    byte[] key = item.clone();
    key[Long.BYTES] = Kind.ITEM_VERSION.number;
    return key;
  }

  /// Returns the key of a table's item or version record at a position; see [PartitionKeys#place].
  public static byte[] at(long table, Kind kind, Bytes place) {
    ByteArrayOutputStream out = start(table, kind);
    out.writeBytes(place.array());
    return out.toByteArray();
  }

  /// Returns the key of a partition's progress in replicating a global table.
  public static byte[] replicationState(long group) {
    return start(group, Kind.REPLICATION_STATE).toByteArray();
  }

  /// Returns the key of a partition's progress in its table's latest bulk put.
  public static byte[] bulkPosition(long group) {
    return start(group, Kind.BULK_POSITION).toByteArray();
  }

  /// Returns the key of the item that a lock protects.
  public static byte[] locked(byte[] lock) {
    byte[] key = lock.clone();
    key[Long.BYTES] = Kind.ITEM.number;
    return key;
  }

  /// Returns the key of the marker that records the commit of a single-partition transaction.
  ///
  /// @param transaction the fixed-length transaction ID
  public static byte[] transactionMark(long group, byte[] transaction) {
    ByteArrayOutputStream out = start(group, Kind.TRANSACTION_MARK);
    out.writeBytes(transaction);
    return out.toByteArray();
  }

  /// Returns the key of a partition's transaction epoch.
  public static byte[] transactionEpoch(long group) {
    return start(group, Kind.TRANSACTION_EPOCH).toByteArray();
  }

  /// Returns the key of the state that a split child inherited from its parent.
  public static byte[] parentRecord(long group) {
    return start(group, Kind.PARENT_RECORD).toByteArray();
  }

  /// Returns the key of the record that describes how a parent partition was split.
  public static byte[] splitRecord(long group) {
    return start(group, Kind.SPLIT_RECORD).toByteArray();
  }

  /// Whether a stored key is of the given kind.
  public static boolean isOf(Kind kind, byte[] key) {
    return key[Long.BYTES] == kind.number;
  }

  /// Returns the key of a replica's local state: its applied slot and counters.
  public static byte[] replicaState(long group) {
    ByteArrayOutputStream out = start(0, Kind.REPLICA_STATE);
    out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(group).array());
    return out.toByteArray();
  }

  /// Returns the range of a table's keys of one kind.
  public static Range all(long table, Kind kind) {
    byte[] from = start(table, kind).toByteArray();
    return new Range(from, after(from));
  }

  /// Returns the range of all of a table's keys, of every kind.
  public static Range everything(long table) {
    byte[] from = ByteBuffer.allocate(Long.BYTES).putLong(table).array();
    return new Range(from, after(from));
  }

  /// Returns the range of items that have the given partition key.
  public static Range collection(long table, AttributeValue partition) {
    return collection(start(table, Kind.ITEM), partition);
  }

  /// Returns the range of one local index's entries that have the given partition key.
  public static Range collection(long table, AttributeValue partition, int index) {
    return collection(startIndex(table, index), partition);
  }

  /// Narrows a collection to the sort key `sort`. In an index, several entries can match.
  public static Range equalTo(Range collection, AttributeValue sort) {
    byte[] from = extended(collection.from, sort, false);
    return new Range(from, after(from));
  }

  /// Narrows a collection to the sort keys between `low` and `high`. A null bound means unbounded.
  public static Range between(
      Range collection,
      @Nullable AttributeValue low,
      boolean lowIncluded,
      @Nullable AttributeValue high,
      boolean highIncluded) {
    byte[] from = collection.from;
    if (low != null) {
      byte[] bound = extended(collection.from, low, false);
      from = lowIncluded ? bound : after(bound);
    }
    byte[] to = collection.to;
    if (high != null) {
      byte[] bound = extended(collection.from, high, false);
      to = highIncluded ? after(bound) : bound;
    }
    return new Range(from, to);
  }

  /// Narrows a collection to the sort keys that begin with `prefix` (S or B).
  public static Range beginningWith(Range collection, AttributeValue prefix) {
    byte[] from = extended(collection.from, prefix, true);
    return new Range(from, after(from));
  }

  /// Returns the hash range of one of `segments` equal segments of a table's items.
  public static Range segment(long table, int segment, int segments) {
    return segment(start(table, Kind.ITEM).toByteArray(), segment, segments);
  }

  /// Returns the hash range of one of `segments` equal segments of a local index's entries.
  public static Range segment(long table, int index, int segment, int segments) {
    return segment(startIndex(table, index).toByteArray(), segment, segments);
  }

  /// Returns the smallest byte string greater than every string that begins with `prefix`.
  public static byte[] after(byte[] prefix) {
    int last = prefix.length - 1;
    while (last >= 0 && prefix[last] == (byte) 0xff) {
      last--;
    }
    if (last < 0) {
      throw new IllegalArgumentException("nothing is greater than " + prefix.length + " × 0xff");
    }
    byte[] after = Arrays.copyOf(prefix, last + 1);
    after[last]++;
    return after;
  }

  /// Returns the smallest key greater than `key`.
  public static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  private static Range segment(byte[] prefix, int segment, int segments) {
    byte[] to = segment + 1 == segments ? after(prefix) : hashBound(prefix, segment + 1, segments);
    return new Range(hashBound(prefix, segment, segments), to);
  }

  private static byte[] hashBound(byte[] prefix, int segment, int segments) {
    // The first 8 bytes of the hash, split evenly: segment × 2^64 / segments.
    long bound = Long.divideUnsigned(-1L, segments) * segment;
    return ByteBuffer.allocate(prefix.length + Long.BYTES).put(prefix).putLong(bound).array();
  }

  private static ByteArrayOutputStream start(long table, Kind kind) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(KEY_BYTES_TYPICAL);
    for (int shift = 56; shift >= 0; shift -= 8) {
      out.write((int) (table >>> shift));
    }
    out.write(kind.number);
    return out;
  }

  private static ByteArrayOutputStream startIndex(long table, int index) {
    ByteArrayOutputStream out = start(table, Kind.LOCAL_INDEX_ENTRY);
    out.write(index);
    return out;
  }

  private static Range collection(ByteArrayOutputStream out, AttributeValue partition) {
    collection(partition, out);
    byte[] from = out.toByteArray();
    return new Range(from, after(from));
  }

  private static void collection(AttributeValue partition, ByteArrayOutputStream out) {
    collection(List.of(partition), out);
  }

  private static void collection(List<AttributeValue> partition, ByteArrayOutputStream out) {
    ByteArrayOutputStream key = new ByteArrayOutputStream(KEY_BYTES_TYPICAL);
    partition.forEach(value -> KeyOrder.write(value, key));
    byte[] encoded = key.toByteArray();
    out.writeBytes(hash(encoded));
    out.writeBytes(encoded);
  }

  private static byte[] extended(byte[] start, AttributeValue sort, boolean prefix) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(start.length + KEY_BYTES_TYPICAL);
    out.writeBytes(start);
    if (prefix) {
      KeyOrder.writePrefix(sort, out);
    } else {
      KeyOrder.write(sort, out);
    }
    return out.toByteArray();
  }

  private static byte[] hash(byte[] encoded) {
    try {
      return ((MessageDigest) MD5.clone()).digest(encoded);
    } catch (CloneNotSupportedException e) {
      throw new AssertionError("the platform's MD5 can be cloned", e);
    }
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every Java platform has MD5", e);
    }
  }
}
