package dev.evenkeel.data.codec;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import java.nio.ByteBuffer;

/// Encodes a partition for logs and stores, which record the group ID separately.
///
/// ```
/// partition = table (8) ‖ length (4) ‖ from ‖ length (4) ‖ to
/// ```
public final class PartitionCodec {
  private PartitionCodec() {}

  public static byte[] encode(Partition partition) {
    byte[] from = partition.from().array();
    byte[] to = partition.to().array();
    return ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES + from.length + to.length)
        .putLong(partition.table())
        .putInt(from.length)
        .put(from)
        .putInt(to.length)
        .put(to)
        .array();
  }

  public static Partition decode(long group, ByteBuffer in) {
    return new Partition(group, in.getLong(), bytes(in), bytes(in));
  }

  private static Bytes bytes(ByteBuffer in) {
    return new Bytes(SizedBytes.read(in));
  }
}
