package dev.evenkeel.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.SchemaCodec;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.message.StreamSpan;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.storage.Batch;
import dev.evenkeel.storage.Cursor;
import dev.evenkeel.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The last log entry of a partition, which splits it into two children.
///
/// No item moves, because parent and children use the same stored keys. The children inherit the
/// parent's per-group state, so each continues where the parent ended.
///
/// ```
/// encoded = version (1: 0x01) ‖ group of the first child (8) ‖ commit time (8: epoch µs)
///           ‖ totals of the first child ‖ split key
/// ```
///
/// @param first the group ID of the first child; the second child has the next ID
/// @param at the first key of the second child
/// @param micros when the entry was proposed
/// @param left the first child's part of the parent's totals
public record Division(long first, Bytes at, long micros, Growth left) {
  private static final byte VERSION = 0x01;

  public byte[] encode() {
    ByteBuffer out =
        ByteBuffer.allocate(1 + 2 * Long.BYTES + left.encodedBytes() + at.length())
            .put(VERSION)
            .putLong(first)
            .putLong(micros);
    left.encode(out);
    return out.put(at.array()).array();
  }

  /// @throws IllegalStateException if the format version is unknown
  public static Division decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte version = in.get();
    if (version != VERSION) {
      throw new IllegalStateException("unknown split format version " + version);
    }
    long first = in.getLong();
    long micros = in.getLong();
    Growth left = Growth.decode(in);
    byte[] at = new byte[in.remaining()];
    in.get(at);
    return new Division(first, new Bytes(at), micros, left);
  }

  /// Returns the partitions that replace the parent, in key order.
  public List<Partition> children(Partition parent) {
    return parent.split(at, first);
  }

  /// Returns the totals of the children, in key order.
  ///
  /// @param all the parent's totals
  public List<Growth> totals(Growth all) {
    return List.of(left, all.plus(left.negated()));
  }

  /// Copies the parent's per-group state to the children: its schema, active stream, index
  /// positions and transaction epoch. The parent keeps its own copy for consumers that still need
  /// its change records, and its stream ends.
  ///
  /// @param store must contain all entries before the split
  /// @param slot the slot of the split entry
  public void begin(ItemStore store, Partition parent, long slot, Batch batch) throws IOException {
    long group = parent.group();
    batch.put(StoredKeys.division(group), Ending.encode(slot, this));
    byte[] stored = store.get(StoredKeys.partitionSchema(group));
    byte[] epoch = store.get(StoredKeys.transactionEpoch(group));
    PartitionSchema schema =
        stored == null ? PartitionSchema.NONE : SchemaCodec.decodePartition(stored);
    for (Partition child : children(parent)) {
      batch.put(StoredKeys.origin(child.group()), new Origin(group, slot, schema).encode());
      if (stored != null) {
        batch.put(StoredKeys.partitionSchema(child.group()), stored);
      }
      if (epoch != null) {
        batch.put(StoredKeys.transactionEpoch(child.group()), epoch);
      }
      if (schema.expiryAttribute() != null) {
        batch.put(StoredKeys.expiryFilling(child.group()), PartitionKeys.items(child).from());
      }
      copyPositions(store, group, child.group(), batch);
    }
    for (StreamSpan span : StreamBounds.all(group, store)) {
      if (span.end() == null) {
        cut(span, parent, slot, batch);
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
  private void cut(StreamSpan span, Partition parent, long slot, Batch batch) {
    String label = span.settings().label();
    byte[] view = span.settings().view().name().getBytes(UTF_8);
    byte[] bound = ByteBuffer.allocate(2 * Long.BYTES).putLong(slot).putLong(micros).array();
    byte[] start = ByteBuffer.allocate(bound.length + view.length).put(bound).put(view).array();
    batch.put(StoredKeys.streamBound(parent.group(), label, true), bound);
    for (Partition child : children(parent)) {
      batch.put(StoredKeys.streamBound(child.group(), label, false), start);
    }
  }
}
