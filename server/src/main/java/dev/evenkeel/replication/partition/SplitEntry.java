package dev.evenkeel.replication.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.StreamSpan;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.storage.Batch;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The last log entry of a partition, which splits it into two children.
///
/// No item moves, because parent and children use the same stored keys. The children inherit the
/// parent's per-group state, so each continues where the parent ended.
///
/// ```
/// encoded = version (1: 0x01 or 0x02) ‖ group of the first child (8) ‖ commit time (8: epoch µs)
///           ‖ totals of the first child ‖ split key
/// ```
///
/// @param first the group ID of the first child; the second child has the next ID
/// @param at the first key of the second child
/// @param micros when the entry was proposed
/// @param left the first child's part of the parent's totals
/// @param hasShardStarts whether the children store the starts of their shards even if the parent
///   does not. Such an entry has version 0x02.
public record SplitEntry(
    long first, Bytes at, long micros, PartitionStats left, boolean hasShardStarts) {
  private static final byte VERSION = 0x01;
  private static final byte WITH_SHARD_STARTS = 0x02;

  public SplitEntry(long first, Bytes at, long micros, PartitionStats left) {
    this(first, at, micros, left, true);
  }

  public byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(1 + 2 * Long.BYTES + left.encodedBytes() + at.length())
            .put(hasShardStarts ? WITH_SHARD_STARTS : VERSION)
            .putLong(first)
            .putLong(micros);
    left.encode(out);
    return out.put(at.array()).array();
  }

  /// @throws IllegalStateException if the format version is unknown
  public static SplitEntry decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte version = in.get();
    if (version != VERSION && version != WITH_SHARD_STARTS) {
      throw new IllegalStateException("unknown split format version " + version);
    }
    long first = in.getLong();
    long micros = in.getLong();
    PartitionStats left = PartitionStats.decode(in);
    byte[] at = new byte[in.remaining()];
    in.get(at);
    return new SplitEntry(first, new Bytes(at), micros, left, version == WITH_SHARD_STARTS);
  }

  /// Returns the partitions that replace the parent, in key order.
  public List<Partition> children(Partition parent) {
    return parent.split(at, first);
  }

  /// Returns the totals of the children, in key order.
  ///
  /// @param all the parent's totals
  public List<PartitionStats> totals(PartitionStats all) {
    return List.of(left, all.plus(left.negated()));
  }

  /// Copies the parent's per-group state to the children: its schema, active stream, index and bulk
  /// put positions and transaction epoch. The parent keeps its own copy for consumers that still
  /// need its change records, and its stream ends.
  ///
  /// @param store must contain all entries before the split
  /// @param slot the slot of the split entry
  public void initializeChildren(ItemStore store, Partition parent, long slot, Batch batch)
      throws IOException {
    long group = parent.group();
    batch.put(StoredKeys.splitRecord(group), SplitRecord.encode(slot, this));
    byte[] stored = store.get(StoredKeys.partitionSchema(group));
    byte[] epoch = store.get(StoredKeys.transactionEpoch(group));
    byte[] bulk = store.get(StoredKeys.bulkPosition(group));
    PartitionSchema schema =
        stored == null ? PartitionSchema.NONE : SchemaCodec.decodePartition(stored);
    for (Partition child : children(parent)) {
      batch.put(
          StoredKeys.parentRecord(child.group()), new ParentRecord(group, slot, schema).encode());
      if (stored != null) {
        batch.put(StoredKeys.partitionSchema(child.group()), stored);
      }
      if (epoch != null) {
        batch.put(StoredKeys.transactionEpoch(child.group()), epoch);
      }
      if (bulk != null) {
        batch.put(StoredKeys.bulkPosition(child.group()), bulk);
      }
      if (schema.expiryAttribute() != null) {
        batch.put(StoredKeys.expiryBackfill(child.group()), PartitionKeys.items(child).from());
      }
      if (schema.replication() != null) {
        ReplicationState state =
            ReplicationState.decode(store.get(StoredKeys.replicationState(group)));
        batch.put(
            StoredKeys.replicationState(child.group()),
            state.inherited(new ReplicationState.Ancestor(group, slot)).encode());
      }
      copyPositions(store, group, child.group(), batch);
    }
    for (StreamSpan span : StreamBounds.all(group, store)) {
      if (span.end() == null) {
        splitStream(span, parent, slot, batch);
      }
    }
  }

  private static void copyPositions(ItemStore store, long from, long to, Batch batch)
      throws IOException {
    StoredKeys.Range positions = StoredKeys.all(from, StoredKeys.Kind.INDEX_POSITION);
    try (Cursor cursor = store.scan(positions.from(), positions.to(), false)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        long base = ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
        batch.put(StoredKeys.indexPosition(to, base), cursor.value());
      }
    }
  }

  /// Ends the parent's span of a stream and starts the children's spans.
  private void splitStream(StreamSpan span, Partition parent, long slot, Batch batch) {
    String label = span.settings().label();
    byte[] view = span.settings().view().name().getBytes(UTF_8);
    byte[] bound = ByteBuffer.allocate(2 * Long.BYTES).putLong(slot).putLong(micros).array();
    byte[] start = ByteBuffer.allocate(bound.length + view.length).put(bound).put(view).array();
    byte[] shard =
        ByteBuffer.allocate(bound.length + Long.BYTES)
            .put(bound)
            .putLong(span.lastShard().millis())
            .array();
    batch.put(StoredKeys.streamBound(parent.group(), label, true), bound);
    for (Partition child : children(parent)) {
      batch.put(StoredKeys.streamBound(child.group(), label, false), start);
      // The children's sequence numbers must not return to the lower format.
      if (hasShardStarts || !span.shards().isEmpty()) {
        batch.put(StoredKeys.shardStart(child.group(), label, StreamSpan.ShardStart.FIRST), shard);
      }
    }
  }
}
