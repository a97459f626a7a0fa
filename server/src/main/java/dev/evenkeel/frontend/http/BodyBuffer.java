package dev.evenkeel.frontend.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/// Accumulates a request body. It grows with the bytes received, not with the declared length.
final class BodyBuffer {
  /// Bodies up to this size are allocated in one step and do not count against
  /// [EndpointContext#bodies].
  static final int SMALL_BYTES = 64 * 1024;

  private static final byte[] EMPTY = {};

  private final int bytesMax;
  private final MemoryBound memory;
  private final long declaredLength;
  private byte[] bytes = EMPTY;
  private int length;

  /// The number of bytes reserved from `memory`.
  private int reservedBytes;

  /// The result of an append.
  enum Outcome {
    APPENDED,
    TOO_LARGE,
    NO_MEMORY
  }

  /// @param declaredLength the Content-Length, or -1 if it is unknown
  BodyBuffer(long declaredLength, int bytesMax, MemoryBound memory) {
    this.declaredLength = declaredLength;
    this.bytesMax = bytesMax;
    this.memory = memory;
  }

  Outcome append(ByteBuf content) {
    int count = content.readableBytes();
    if (count == 0) {
      return Outcome.APPENDED;
    }
    if (count > bytesMax - length) {
      return Outcome.TOO_LARGE;
    }
    if (length + count > bytes.length && !grow(length + count)) {
      return Outcome.NO_MEMORY;
    }
    content.readBytes(bytes, length, count);
    length += count;
    return Outcome.APPENDED;
  }

  /// Returns the complete body. The buffer must not be used afterwards.
  byte[] toArray() {
    return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
  }

  /// Returns the bytes reserved from [EndpointContext#bodies], which the owner must release.
  int reservedBytes() {
    return reservedBytes;
  }

  private boolean grow(int needed) {
    long wanted = Math.max(needed, 2L * bytes.length);
    if (declaredLength >= needed) {
      wanted = bytes.length == 0 ? Math.max(needed, SMALL_BYTES) : wanted;
      wanted = Math.min(wanted, declaredLength);
    }
    int size = (int) Math.min(wanted, bytesMax);
    if (size > SMALL_BYTES) {
      if (!memory.tryReserve(size - reservedBytes)) {
        return false;
      }
      reservedBytes = size;
    }
    bytes = Arrays.copyOf(bytes, size);
    return true;
  }
}
