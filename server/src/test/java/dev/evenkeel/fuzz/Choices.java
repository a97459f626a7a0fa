package dev.evenkeel.fuzz;

import java.util.List;
import java.util.SplittableRandom;

/// The source of all random decisions made while generating a request.
@FunctionalInterface
interface Choices {
  /// Returns a value from `0` to `bound − 1`.
  int below(int bound);

  /// Returns choices generated from a seed.
  static Choices of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return random::nextInt;
  }

  /// Returns choices read from a byte array. A choice among up to 256 values consumes one byte, and
  /// larger choices consume more. Once the bytes run out, every choice is 0.
  ///
  /// @param next a one-element array holding the read position, which is advanced
  static Choices of(byte[] bytes, int[] next) {
    return bound -> {
      int value = 0;
      for (int left = bound - 1; left > 0 && next[0] < bytes.length; left >>>= 8) {
        value = (value << 8) | (bytes[next[0]++] & 0xff);
      }
      return Math.floorMod(value, bound);
    };
  }

  /// Returns true with a probability of 1 in `in`.
  default boolean oneIn(int in) {
    return below(in) == in - 1;
  }

  default <T> T among(List<T> values) {
    return values.get(below(values.size()));
  }
}
