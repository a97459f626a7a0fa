package dev.evenkeel.data.codec;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Encodes an item relative to a similar one, the *base*.
///
/// ```
/// delta = 0x02 ‖ length of the item (4) ‖ block*       each block stands for up to 128 bytes
/// block = 0x00 ‖ bytes
///       | 0x01     the base's bytes at the same distance from the start
///       | 0x02     the base's bytes at the same distance from the end
/// ```
///
/// This takes one pass, and suits an update that changes the length of at most one value.
public final class ItemDelta {
  /// Differs from [BinaryItem#VERSION], so that a delta can take the place of an item.
  private static final byte VERSION = 0x02;

  private static final byte LITERAL = 0x00;
  private static final byte FROM_START = 0x01;
  private static final byte FROM_END = 0x02;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;
  private static final int BLOCK_BYTES = 128;
  private static final int ITEM_BYTES_MIN = 2 << 10;

  private ItemDelta() {}

  /// Returns a delta, or the encoded item itself if it is small or a delta would not be smaller.
  public static byte[] shrink(byte[] item, byte[] base) {
    if (item.length < ITEM_BYTES_MIN) {
      return item;
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(ByteBuffer.allocate(HEADER_BYTES).put(VERSION).putInt(item.length).array());
    for (int from = 0; from < item.length; from += BLOCK_BYTES) {
      int to = Math.min(from + BLOCK_BYTES, item.length);
      if (matches(item, from, to, base, 0)) {
        out.write(FROM_START);
      } else if (matches(item, from, to, base, base.length - item.length)) {
        out.write(FROM_END);
      } else {
        out.write(LITERAL);
        out.write(item, from, to - from);
      }
    }
    return out.size() < item.length ? out.toByteArray() : item;
  }

  private static boolean matches(byte[] item, int from, int to, byte[] base, int shift) {
    return from + shift >= 0
        && to + shift <= base.length
        && Arrays.equals(item, from, to, base, from + shift, to + shift);
  }

  public static boolean isDelta(byte[] shrunk) {
    return shrunk[0] == VERSION;
  }

  /// Reverses [#shrink].
  public static byte[] expand(byte[] shrunk, byte[] base) {
    if (!isDelta(shrunk)) {
      return shrunk;
    }
    ByteBuffer in = ByteBuffer.wrap(shrunk).position(1);
    byte[] item = new byte[in.getInt()];
    for (int from = 0; from < item.length; from += BLOCK_BYTES) {
      int length = Math.min(BLOCK_BYTES, item.length - from);
      byte kind = in.get();
      switch (kind) {
        case LITERAL -> in.get(item, from, length);
        case FROM_START -> System.arraycopy(base, from, item, from, length);
        case FROM_END ->
            System.arraycopy(base, from + base.length - item.length, item, from, length);
        default -> throw new IllegalStateException("unknown block " + kind + " in an item delta");
      }
    }
    return item;
  }
}
