package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stored record of a partition's split.
///
/// ```
/// encoded = slot (8) ‖ encoded SplitEntry
/// ```
///
/// @param slot the slot of the split entry; the partition has no item changes after it
/// @param children the partitions that replaced it, in key order
public record SplitRecord(long slot, List<Partition> children) {
  static byte[] encode(long slot, SplitEntry splitEntry) {
    byte[] encoded = splitEntry.encode();
    return ByteBuffer.allocate(Long.BYTES + encoded.length).putLong(slot).put(encoded).array();
  }

  /// Returns the partition's split record, or null if it has not been split.
  public static @Nullable SplitRecord load(ItemStore store, Partition partition)
      throws IOException {
    byte[] stored = store.get(StoredKeys.splitRecord(partition.group()));
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long slot = in.getLong();
    byte[] splitEntry = new byte[in.remaining()];
    in.get(splitEntry);
    return new SplitRecord(slot, SplitEntry.decode(splitEntry).children(partition));
  }
}
