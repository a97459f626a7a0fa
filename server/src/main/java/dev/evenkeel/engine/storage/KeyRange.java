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

  /// Returns the part of this range before a key.
  KeyRange below(byte[] key) {
    return Arrays.compareUnsigned(key, to) < 0 ? new KeyRange(from, key) : this;
  }

  /// Returns the part of this range from a key onwards.
  KeyRange startingAt(byte[] key) {
    return Arrays.compareUnsigned(key, from) > 0 ? new KeyRange(key, to) : this;
  }

  /// Returns the smallest range that includes both.
  KeyRange span(KeyRange other) {
    return new KeyRange(
        Arrays.compareUnsigned(from, other.from) < 0 ? from : other.from,
        Arrays.compareUnsigned(to, other.to) > 0 ? to : other.to);
  }

  boolean isEmpty() {
    return Arrays.compareUnsigned(from, to) >= 0;
  }

  public boolean overlaps(byte[] otherFrom, byte[] otherTo) {
    return Arrays.compareUnsigned(from, otherTo) < 0 && Arrays.compareUnsigned(otherFrom, to) < 0;
  }
}
