package dev.evenkeel.simulation.seeds;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// A scenario that a seed fully determines.
///
/// @param weight its share of the time, relative to the other scenarios
/// @param run runs a seed, and throws if a check fails
public record Simulation(String name, int weight, LongFunction<Outcome> run, Goal goal) {

  /// @param trace a hash that every run of the seed must repeat
  public record Outcome(long trace, Set<String> events, List<Exempted> exempted) {
    public static final long NO_TRACE = 0;

    public Outcome(long trace, Set<String> events) {
      this(trace, events, List.of());
    }
  }

  /// What a run with `COVER=1` must reach for its result to be meaningful.
  ///
  /// @param seedsMax the number of seeds within which all events must occur
  /// @param planned the events of a seed that are known without running it
  public record Goal(
      Supplier<Collection<String>> events, int seedsMax, LongFunction<Set<String>> planned) {

    public static final Goal NONE = of(Set.of(), 0);

    public static Goal of(Collection<String> events, int seedsMax) {
      return new Goal(() -> events, seedsMax, _ -> Set.of());
    }
  }
}
