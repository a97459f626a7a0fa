package dev.evenkeel.simulation.seeds;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// Decides which seed runs next. Seeds that have failed before run first. After that, the next
/// scenario is the one that has used the least of its share of the time.
final class SeedSchedule {
  /// One in this many seeds, including the first, runs twice and must repeat its trace.
  private static final int TWICE_ONE_IN = 25;

  /// A scenario with this many failures gets no more seeds.
  private static final int FAILURES_MAX = 5;

  /// To reach its goal, a scenario with plans runs the best of this many seeds.
  private static final int CANDIDATES = 20_000;

  private static final long SEED_BOUND = 1L << 40;

  private final Map<String, Progress> scenarios = new LinkedHashMap<>();
  private final Deque<Seed> queued = new ArrayDeque<>();

  /// The trace of each seed that is waiting for its second run.
  private final Map<Seed, Long> traces = new HashMap<>();

  private final Map<String, Exempted> exempted = new TreeMap<>();
  private final boolean requiresCoverage;

  private static final class Progress {
    final Simulation simulation;
    final RandomGenerator random;

    /// The required events that no seed has had or planned.
    final Set<String> missing;

    int started;
    int passed;
    int failed;
    long nanos;

    Progress(Simulation simulation, long from) {
      this.simulation = simulation;
      this.random = new SplittableRandom(from + simulation.name().hashCode());
      this.missing = new TreeSet<>(simulation.goal().events().get());
    }

    /// Counts the seeds that are still running too, so that workers start with different scenarios.
    double shareUsed() {
      return (double) (nanos + started) / simulation.weight();
    }

    boolean needsMoreSeeds() {
      return started == 0 || (!missing.isEmpty() && started < simulation.goal().seedsMax());
    }

    Seed start(long seed) {
      started++;
      missing.removeAll(simulation.goal().planned().apply(seed));
      return new Seed(simulation.name(), seed);
    }

    /// Draws the seed that plans the most missing events.
    long drawForCoverage() {
      long best = random.nextLong(SEED_BOUND);
      if (missing.isEmpty() || simulation.goal().planned().apply(best).isEmpty()) {
        return best;
      }
      long most = 0;
      for (int i = 0; i < CANDIDATES; i++) {
        long seed = random.nextLong(SEED_BOUND);
        long gain =
            simulation.goal().planned().apply(seed).stream().filter(missing::contains).count();
        if (gain > most) {
          best = seed;
          most = gain;
        }
      }
      return best;
    }
  }

  /// @param from the seed from which all fresh seeds are drawn
  /// @param requiresCoverage whether to continue after the deadline until each goal is reached
  SeedSchedule(
      List<Simulation> simulations, List<Seed> failedBefore, long from, boolean requiresCoverage) {
    this.requiresCoverage = requiresCoverage;
    simulations.forEach(each -> scenarios.put(each.name(), new Progress(each, from)));
    failedBefore.stream()
        .distinct()
        .filter(seed -> scenarios.containsKey(seed.scenario()))
        .forEach(seed -> queued.add(progress(seed).start(seed.value())));
  }

  /// Returns the next seed to run, if any.
  Optional<Seed> next(boolean isPastDeadline) {
    if (!queued.isEmpty()) {
      return Optional.of(queued.removeFirst());
    }
    return scenarios.values().stream()
        .filter(each -> each.failed < FAILURES_MAX)
        .filter(each -> !isPastDeadline || (requiresCoverage && each.needsMoreSeeds()))
        .min(Comparator.comparingDouble(Progress::shareUsed))
        .map(each ->
            each.start(
                requiresCoverage ? each.drawForCoverage() : each.random.nextLong(SEED_BOUND)));
  }

  /// Whether an earlier run of the seed had another trace.
  boolean differs(Seed seed, Simulation.Outcome outcome) {
    return traces.getOrDefault(seed, outcome.trace()) != outcome.trace();
  }

  void onPassed(Seed seed, Simulation.Outcome outcome, long nanos) {
    Progress progress = progress(seed);
    progress.nanos += nanos;
    progress.missing.removeAll(outcome.events());
    outcome.exempted().forEach(each -> exempted.merge(each.name(), each, Exempted::plus));
    if (traces.remove(seed) == null
        && progress.passed++ % TWICE_ONE_IN == 0
        && outcome.trace() != Simulation.Outcome.NO_TRACE) {
      traces.put(seed, outcome.trace());
      queued.add(seed);
    }
  }

  void onFailed(Seed seed, long nanos) {
    progress(seed).nanos += nanos;
    progress(seed).failed++;
  }

  boolean hasPassed() {
    return exempted.values().stream().noneMatch(Exempted::isExcessive)
        && scenarios.values().stream()
            .allMatch(each -> each.failed == 0 && (!requiresCoverage || each.missing.isEmpty()));
  }

  String report() {
    StringBuilder text =
        new StringBuilder("Scenario      Passed  Failed  Seconds  Events that did not occur\n");
    for (Progress each : scenarios.values()) {
      text.append(
          "%-13s %6d  %6d  %7d  %s%n"
              .formatted(
                  each.simulation.name(),
                  each.passed,
                  each.failed,
                  each.nanos / 1_000_000_000,
                  each.missing.isEmpty() || each.missing.size() > 10
                      ? each.missing.size()
                      : String.join(", ", each.missing)));
    }
    for (Exempted each : exempted.values()) {
      text.append(
          "%-32s %5d of %6d checks exempt%s%n"
              .formatted(
                  each.name(),
                  each.exempt(),
                  each.checks(),
                  each.isExcessive() ? ", which is too many" : ""));
    }
    return text.toString();
  }

  private Progress progress(Seed seed) {
    return Objects.requireNonNull(scenarios.get(seed.scenario()));
  }
}
