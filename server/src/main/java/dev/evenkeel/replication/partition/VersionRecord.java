package dev.evenkeel.replication.partition;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ItemVersion;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The stored version of an item in a global table. An item without one has [ItemVersion#ZERO].
///
/// ```
/// encoded = time (8: epoch µs) ‖ replica number (4) ‖ (key attributes)?
/// ```
///
/// @param deletedKey the key attributes if the item was deleted, which makes this a tombstone
record VersionRecord(ItemVersion version, @Nullable BinaryItem deletedKey) {
  private static final int VERSION_BYTES = Long.BYTES + Integer.BYTES;

  byte[] encode() {
    byte[] key = deletedKey == null ? new byte[0] : deletedKey.bytes();
    return ByteBuffer.allocate(VERSION_BYTES + key.length)
        .putLong(version.micros())
        .putInt(version.replica())
        .put(key)
        .array();
  }

  static VersionRecord decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    return new VersionRecord(
        new ItemVersion(in.getLong(), in.getInt()),
        in.hasRemaining()
            ? BinaryItem.wrap(Arrays.copyOfRange(stored, VERSION_BYTES, stored.length))
            : null);
  }
}
