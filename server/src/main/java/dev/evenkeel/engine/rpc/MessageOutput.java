package dev.evenkeel.engine.rpc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Writes fields in the protobuf wire format to a growable buffer. Not thread-safe.
///
/// Write a nested message between [#begin] and [#end]. Its length prefix is filled in afterwards,
/// so callers need not compute it.
public final class MessageOutput {
  /// Wire types: the lower three bits of a field's key.
  static final int VARINT = 0;

  static final int FIXED64 = 1;
  static final int BYTES = 2;
  static final int FIXED32 = 5;

  /// The highest valid field number.
  public static final int FIELD_MAX = (1 << 29) - 1;

  private static final int VARINT_BYTES_MAX = 10;
  private static final int INITIAL_BYTES = 256;

  private byte[] buffer = new byte[INITIAL_BYTES];
  private int position;

  /// Creates an output that reserves `reservedBytes` at the start for a frame header.
  MessageOutput(int reservedBytes) {
    position = reservedBytes;
  }

  public MessageOutput() {
    this(0);
  }

  /// Writes a number that is usually small and non-negative. A negative number takes ten bytes.
  public void varint(int field, long value) {
    key(field, VARINT);
    raw(value);
  }

  /// Writes a number that is usually near zero and may be negative (`sint64`).
  public void signed(int field, long value) {
    varint(field, value << 1 ^ value >> 63);
  }

  public void flag(int field, boolean value) {
    varint(field, value ? 1 : 0);
  }

  /// Writes a number that uses all 64 bits, such as an identity or a hash.
  public void fixed64(int field, long value) {
    key(field, FIXED64);
    reserve(Long.BYTES);
    for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
      buffer[position++] = (byte) (value >>> shift);
    }
  }

  public void fixed32(int field, int value) {
    key(field, FIXED32);
    reserve(Integer.BYTES);
    for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
      buffer[position++] = (byte) (value >>> shift);
    }
  }

  public void bytes(int field, byte[] value) {
    bytes(field, value, 0, value.length);
  }

  public void bytes(int field, byte[] value, int offset, int length) {
    key(field, BYTES);
    raw(length);
    reserve(length);
    System.arraycopy(value, offset, buffer, position, length);
    position += length;
  }

  public void text(int field, String value) {
    bytes(field, value.getBytes(StandardCharsets.UTF_8));
  }

  /// Starts a nested message.
  ///
  /// @return the position to pass to [#end]
  public int begin(int field) {
    key(field, BYTES);
    reserve(1);
    return ++position;
  }

  /// Ends a nested message and writes its length. Only one byte was reserved for the length, so the
  /// message is shifted if it needs more.
  public void end(int start) {
    int length = position - start;
    int extraBytes = varintBytes(length) - 1;
    if (extraBytes > 0) {
      reserve(extraBytes);
      System.arraycopy(buffer, start, buffer, start + extraBytes, length);
    }
    position = start - 1;
    raw(length);
    position += length;
  }

  /// Returns the size in bytes, including the reserved bytes.
  public int size() {
    return position;
  }

  /// Returns the contents, including the reserved bytes, without copying. Nothing may be written
  /// afterwards.
  ByteBuffer buffer() {
    return ByteBuffer.wrap(buffer, 0, position);
  }

  /// Returns a copy of the contents.
  public byte[] toBytes() {
    return Arrays.copyOf(buffer, position);
  }

  private void key(int field, int type) {
    if (field < 1 || field > FIELD_MAX) {
      throw new IllegalArgumentException("invalid field number: " + field);
    }
    raw((long) field << 3 | type);
  }

  private void raw(long value) {
    reserve(VARINT_BYTES_MAX);
    long remaining = value;
    while ((remaining & ~0x7FL) != 0) {
      buffer[position++] = (byte) (remaining | 0x80);
      remaining >>>= 7;
    }
    buffer[position++] = (byte) remaining;
  }

  private static int varintBytes(int value) {
    return Math.max(1, (Integer.SIZE - Integer.numberOfLeadingZeros(value) + 6) / 7);
  }

  private void reserve(int bytes) {
    if (buffer.length - position < bytes) {
      int needed = Math.addExact(position, bytes);
      // A large field is usually followed only by small ones, and the array waits in the send
      // queue.
      buffer = Arrays.copyOf(buffer, Math.max(needed + INITIAL_BYTES, 2 * buffer.length));
    }
  }
}
