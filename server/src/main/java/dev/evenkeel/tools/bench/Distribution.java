package dev.evenkeel.tools.bench;

/// The probability distribution from which existing keys are chosen.
public enum Distribution {
  /// All keys are equally likely.
  UNIFORM,
  /// YCSB's scrambled Zipfian with exponent 0.99: a few hot keys, spread over the key space.
  ZIPFIAN,
  /// Zipfian by age: the newest key is the hottest.
  LATEST
}
