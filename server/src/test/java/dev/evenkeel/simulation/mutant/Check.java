package dev.evenkeel.simulation.mutant;

import java.util.function.LongConsumer;

/// A test or simulation that passes on the product and fails on a mutant.
public sealed interface Check permits TestMethod, Check.Simulation {
  /// Returns a description of the failure, or an empty string if the check passes.
  String run() throws Exception;

  /// Returns the messages of an exception and of its causes.
  static String describe(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure + (cause == null ? "" : "\ncaused by " + describe(cause));
  }

  /// One run of a scenario. Any change to the product can shift what the seed does, so the scenario
  /// should expose the bug with most seeds.
  ///
  /// @param name identifies the scenario and all of its arguments except the seed
  record Simulation(String name, LongConsumer scenario, long seed) implements Check {
    Simulation withSeed(long other) {
      return new Simulation(name, scenario, other);
    }

    @Override
    public String run() {
      try {
        scenario.accept(seed);
        return "";
      } catch (AssertionError | RuntimeException e) {
        return describe(e);
      }
    }

    @Override
    public String toString() {
      return name + ", seed " + seed;
    }
  }

  /// A scenario that still needs its seed.
  interface Seedable {
    /// @param seed a literal, which a search rewrites in the source
    Simulation seed(long seed);
  }
}
