package dev.evenkeel.engine.storage;

import java.util.Arrays;

/// The keys `[from, to)` of a store.
@SuppressWarnings("ArrayRecordComponent")
public record KeyRange(byte[] from, byte[] to) {
  /// Returns the range that includes both keys.
  static KeyRange closed(byte[] first, byte[] last) {
    return new KeyRange(first, successor(last));
  }

  static byte[] successor(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  boolean isEmpty() {
    return Arrays.compareUnsigned(from, to) >= 0;
  }

  public boolean overlaps(byte[] otherFrom, byte[] otherTo) {
    return Arrays.compareUnsigned(from, otherTo) < 0 && Arrays.compareUnsigned(otherFrom, to) < 0;
  }
}
