package dev.evenkeel.platform.environment;

import java.util.random.RandomGenerator;

/// A source of randomness. Each purpose has its own named stream, so that changing how one stream
/// is used does not affect the values of another.
public interface Entropy {
  /// Returns the stream with this name. The caller owns it and must not use it concurrently.
  RandomGenerator stream(String name);
}
