package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// One change to an item, stored in partitions that have a global index or a stream. The
/// documentation of the partition package describes the format.
///
/// @param position the position in the partition's log
/// @param commitMicros the entry's commit time in epoch microseconds
/// @param before the old item, or null if there was none
/// @param after the new item, or null for a deletion
/// @param byService whether the service made the change, because the item expired
public record ChangeRecord(
    ChangePosition position,
    long commitMicros,
    @Nullable BinaryItem before,
    @Nullable BinaryItem after,
    boolean byService) {
  private static final byte VERSION = 0x01;
  private static final int BEFORE = 0x01;
  private static final int AFTER = 0x02;
  private static final int BY_SERVICE = 0x04;
  private static final int HEADER_BYTES = 2 + Long.BYTES;

  /// @param before the encoded old item, or null
  /// @param after the encoded new item, or null
  public static byte[] encode(
      long commitMicros, byte @Nullable [] before, byte @Nullable [] after, boolean byService) {
    int flags =
        (before == null ? 0 : BEFORE) | (after == null ? 0 : AFTER) | (byService ? BY_SERVICE : 0);
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + bytes(before) + bytes(after));
    out.put(VERSION).put((byte) flags).putLong(commitMicros);
    put(before, out);
    put(after, out);
    return out.array();
  }

  /// @throws IllegalStateException if the format version is unknown
  public static ChangeRecord decode(ChangePosition position, byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    byte version = in.get();
    if (version != VERSION) {
      throw new IllegalStateException("unknown change record format version " + version);
    }
    int flags = in.get();
    long commitMicros = in.getLong();
    BinaryItem before = (flags & BEFORE) == 0 ? null : item(in);
    BinaryItem after = (flags & AFTER) == 0 ? null : item(in);
    return new ChangeRecord(position, commitMicros, before, after, (flags & BY_SERVICE) != 0);
  }

  /// Returns the commit time of an encoded record.
  public static long commitMicros(byte[] value) {
    return ByteBuffer.wrap(value).getLong(2);
  }

  /// Returns the record in its stored format.
  public byte[] encode() {
    return encode(
        commitMicros,
        before == null ? null : before.bytes(),
        after == null ? null : after.bytes(),
        byService);
  }

  private static int bytes(byte @Nullable [] item) {
    return item == null ? 0 : Integer.BYTES + item.length;
  }

  private static void put(byte @Nullable [] item, ByteBuffer out) {
    if (item != null) {
      out.putInt(item.length).put(item);
    }
  }

  private static BinaryItem item(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return BinaryItem.wrap(bytes);
  }
}
