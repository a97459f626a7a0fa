package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Entropy;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Random streams seeded by the operating system. Suitable for jitter, sampling and IDs that must
/// not collide by accident, but not for secrets.
final class SystemEntropy implements Entropy {
  private final SecureRandom seeds = new SecureRandom();

  /// Returns a new stream on each call. The name matters only in the simulation.
  @Override
  public RandomGenerator stream(String name) {
    return new SplittableRandom(seeds.nextLong());
  }
}
