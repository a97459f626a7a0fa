package dev.evenkeel.data.codec;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/// Reads `length (4) ‖ bytes`.
public final class SizedBytes {
  private SizedBytes() {}

  /// @throws BufferUnderflowException if the length is invalid; nothing is allocated then
  public static byte[] read(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
