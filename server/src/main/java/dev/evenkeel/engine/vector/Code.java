package dev.evenkeel.engine.vector;

import java.util.Arrays;

/// A quantized vector. Its meaning depends on the [Quantizer] that made it.
///
/// @param words four signed bytes each
/// @param scale the value of one step of a byte
/// @param length the Euclidean length of the decoded vector
/// @param error the Euclidean distance between the decoded and the exact vector
/// @param offset what the quantizer's centre adds to a dot product with this vector
/// @param isZero whether this is the zero vector
@SuppressWarnings("ArrayRecordComponent")
public record Code(
    int[] words, double scale, double length, double error, double offset, boolean isZero) {
  /// The record, and the header and padding of its array.
  private static final int OVERHEAD_BYTES = 76;

  /// Returns the dot product of the decoded vectors. The JIT compiler turns each loop into SIMD
  /// instructions, but not one loop that handles all four bytes. The Vector API would need a flag
  /// that slows every start of the JVM down.
  double dot(Code other) {
    int[] a = words;
    int[] b = other.words;
    int sum = 0;
    for (int i = 0; i < a.length; i++) {
      sum += (a[i] >> 24) * (b[i] >> 24);
    }
    for (int i = 0; i < a.length; i++) {
      sum += ((a[i] << 8) >> 24) * ((b[i] << 8) >> 24);
    }
    for (int i = 0; i < a.length; i++) {
      sum += ((a[i] << 16) >> 24) * ((b[i] << 16) >> 24);
    }
    for (int i = 0; i < a.length; i++) {
      sum += ((a[i] << 24) >> 24) * ((b[i] << 24) >> 24);
    }
    return sum * scale * other.scale;
  }

  /// Whether either code can stand for the other's vector.
  public boolean isSameAs(Code other) {
    return Arrays.equals(words, other.words)
        && new Code(other.words, scale, length, error, offset, isZero).equals(other);
  }

  public int heapBytes() {
    return OVERHEAD_BYTES + words.length * Integer.BYTES;
  }
}
