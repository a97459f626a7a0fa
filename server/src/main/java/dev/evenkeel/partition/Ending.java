package dev.evenkeel.partition;

import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.model.Partition;
import dev.evenkeel.storage.ItemStore;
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
public record Ending(long slot, List<Partition> children) {
  static byte[] encode(long slot, Division division) {
    byte[] encoded = division.encode();
    return ByteBuffer.allocate(Long.BYTES + encoded.length).putLong(slot).put(encoded).array();
  }

  /// Returns the partition's split record, or null if it has not been split.
  public static @Nullable Ending load(ItemStore store, Partition partition) throws IOException {
    byte[] stored = store.get(StoredKeys.division(partition.group()));
    if (stored == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(stored);
    long slot = in.getLong();
    byte[] division = new byte[in.remaining()];
    in.get(division);
    return new Ending(slot, Division.decode(division).children(partition));
  }
}
