package dev.evenkeel.simulation;

/// The seed of the randomized tests that are tagged `seeded`, and an offset to the seed of every
/// [Simulator]. It is 0 by default, so that every test run gives the same result. `make
/// test-reseeded` draws a fresh value, and its `SEED=n` repeats one.
public final class TestSeed {
  public static final long VALUE = Long.getLong("seed", 0);

  private TestSeed() {}
}
