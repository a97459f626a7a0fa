package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.SchemaCodec;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The stored record that links a split child to its parent.
///
/// ```
/// encoded = group of the parent (8) ‖ slot of the split (8) ‖ the parent's schema
/// ```
///
/// @param slot the parent's last slot; the child's own entries start after it
/// @param schema the parent's schema at the time of the split
public record ParentRecord(long parent, long slot, PartitionSchema schema) {
  byte[] encode() {
    byte[] encoded = SchemaCodec.encode(schema);
    return ByteBuffer.allocate(2 * Long.BYTES + encoded.length)
        .putLong(parent)
        .putLong(slot)
        .put(encoded)
        .array();
  }

  /// Returns the partition's parent record, or null if it was not created by a split.
  public static @Nullable ParentRecord load(ItemStore store, Partition partition)
      throws IOException {
    byte[] stored = store.get(StoredKeys.parentRecord(partition.group()));
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long parent = in.getLong();
    long slot = in.getLong();
    byte[] schema = new byte[in.remaining()];
    in.get(schema);
    return new ParentRecord(parent, slot, SchemaCodec.decodePartition(schema));
  }

  /// Whether the parent had this index. If so, the index follows the child only from the split
  /// onwards.
  public boolean hadIndex(GlobalIndex index) {
    return schema.globalIndexes().stream().anyMatch(each -> each.id() == index.id());
  }
}
