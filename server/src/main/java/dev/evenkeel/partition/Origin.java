package dev.evenkeel.partition;

import dev.evenkeel.codec.SchemaCodec;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.storage.ItemStore;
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
public record Origin(long parent, long slot, PartitionSchema schema) {
  byte[] encode() {
    byte[] encoded = SchemaCodec.encode(schema);
    return ByteBuffer.allocate(2 * Long.BYTES + encoded.length)
        .putLong(parent)
        .putLong(slot)
        .put(encoded)
        .array();
  }

  /// Returns the partition's parent record, or null if it was not created by a split.
  public static @Nullable Origin load(ItemStore store, Partition partition) throws IOException {
    byte[] stored = store.get(StoredKeys.origin(partition.group()));
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long parent = in.getLong();
    long slot = in.getLong();
    byte[] schema = new byte[in.remaining()];
    in.get(schema);
    return new Origin(parent, slot, SchemaCodec.decodePartition(schema));
  }

  /// Whether the parent had this index. If so, the index follows the child only from the split
  /// onwards.
  public boolean had(GlobalIndex index) {
    return schema.globalIndexes().stream().anyMatch(each -> each.id() == index.id());
  }
}
