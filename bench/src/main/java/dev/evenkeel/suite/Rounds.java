package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The samples of two loads that were run alternately.
///
/// @param first the samples of the first load, one per round
/// @param second the samples of the second load, one per round
record Rounds(List<Cost> first, List<Cost> second) {
  /// The machine's speed changes within seconds, so many short pairs agree better than a few long
  /// ones.
  private static final Duration SHORT_ROUND = Duration.ofMillis(500);

  private static final int SHORT_PAIRS_PER_ROUND = 12;

  /// The result of one round.
  ///
  /// @param cpuMicros the server's CPU time per operation
  /// @param throughput operations per second
  record Cost(double cpuMicros, double throughput) {}

  /// One of the two loads.
  interface Side {
    Cost measure(Duration length) throws BenchFailure, IOException;
  }

  /// Warms up both loads, then measures them alternately, swapping their order every round.
  static Rounds of(Plan plan, Side one, Side other) throws BenchFailure, IOException {
    one.measure(plan.warmup());
    other.measure(plan.warmup());
    Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
    for (int round = 0; round < plan.rounds(); round++) {
      if (round % 2 == 0) {
        rounds.first.add(one.measure(plan.round()));
        rounds.second.add(other.measure(plan.round()));
      } else {
        rounds.second.add(other.measure(plan.round()));
        rounds.first.add(one.measure(plan.round()));
      }
    }
    return rounds;
  }

  /// Like [#of], in many rounds of half a second.
  static Rounds inShortPairs(Plan plan, Load one, Load other) throws BenchFailure, IOException {
    // On saturated cores, the compilers would not finish before the first round.
    one.withConnections(2).run(plan.warmup());
    other.withConnections(2).run(plan.warmup());
    return of(plan.withRounds(SHORT_PAIRS_PER_ROUND * plan.rounds(), SHORT_ROUND), one, other);
  }

  /// Reports the [#cpuRatio] against an upper limit.
  Figure cpuFigure(String name, double ratioMax, String nameOfFirst, String nameOfSecond) {
    return new Figure(
        name,
        Text.of("%.2f ×", cpuRatio()),
        Text.of("≤ %.2f ×", ratioMax),
        cpuRatio() <= ratioMax,
        cpuSpread() + "; " + cpuDetail(nameOfFirst, nameOfSecond));
  }

  /// Returns the second load's CPU time per operation, relative to the first.
  double cpuRatio() {
    return Median.ofRatios(cpu(second), cpu(first));
  }

  String cpuSpread() {
    return Median.spread(cpu(second), cpu(first));
  }

  String throughputSpread() {
    return Median.spread(throughput(second), throughput(first));
  }

  /// Returns the second load's throughput, relative to the first.
  double throughputRatio() {
    return Median.ofRatios(throughput(second), throughput(first));
  }

  /// Formats the CPU time per operation of both loads for the report.
  String cpuDetail(String nameOfFirst, String nameOfSecond) {
    return Text.of(
        "%s %.1f µs (%s), %s %.1f µs (%s)",
        nameOfSecond,
        Median.of(second, Cost::cpuMicros),
        Text.range(cpu(second)),
        nameOfFirst,
        Median.of(first, Cost::cpuMicros),
        Text.range(cpu(first)));
  }

  /// Formats the throughput of both loads for the report.
  String throughputDetail(String nameOfFirst, String nameOfSecond) {
    return Text.of(
        "%s %,.0f/s, %s %,.0f/s",
        nameOfSecond,
        Median.of(second, Cost::throughput),
        nameOfFirst,
        Median.of(first, Cost::throughput));
  }

  private static double[] cpu(List<Cost> samples) {
    return samples.stream().mapToDouble(Cost::cpuMicros).toArray();
  }

  private static double[] throughput(List<Cost> samples) {
    return samples.stream().mapToDouble(Cost::throughput).toArray();
  }
}
