package dev.evenkeel.tools.bench;

import java.util.random.RandomGenerator;

/// Chooses a key in `[0, count)`, where `count` may grow between calls.
sealed interface KeyChooser {
  /// Returns a key in `[0, count)`.
  long next(RandomGenerator random, long count);

  /// Returns a chooser for `distribution`.
  static KeyChooser of(Distribution distribution) {
    return switch (distribution) {
      case UNIFORM -> new Uniform();
      case ZIPFIAN -> new ScrambledZipfian();
      case LATEST -> new Latest();
    };
  }

  /// Chooses all keys with equal probability.
  record Uniform() implements KeyChooser {
    @Override
    public long next(RandomGenerator random, long count) {
      return random.nextLong(count);
    }
  }

  /// Draws ranks out of 10 billion, as YCSB does, and hashes them to keys. The hottest key gets
  /// 3.8% of the draws regardless of the number of keys, so adding keys does not change the skew.
  final class ScrambledZipfian implements KeyChooser {
    private static final long RANKS = 10_000_000_000L;
    private final Zipfian ranks = new Zipfian(Zipfian.EXPONENT);

    @Override
    public long next(RandomGenerator random, long count) {
      return Long.remainderUnsigned(scramble(ranks.next(random, RANKS)), count);
    }

    /// Applies the SplitMix64 finalizer, a bijection that destroys patterns in its input.
    static long scramble(long rank) {
      long z = rank + 0x9e3779b97f4a7c15L;
      z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
      z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
      return z ^ (z >>> 31);
    }
  }

  /// Favors the most recently inserted keys.
  final class Latest implements KeyChooser {
    private final Zipfian ages = new Zipfian(Zipfian.EXPONENT);

    @Override
    public long next(RandomGenerator random, long count) {
      return count - 1 - ages.next(random, count);
    }
  }
}
