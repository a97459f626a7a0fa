package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The samples of two loads that were run alternately.
///
/// @param first the samples of the first load, one per round
/// @param second the samples of the second load, one per round
record Rounds(List<Load.Sample> first, List<Load.Sample> second) {

  /// Warms up both loads, then measures them alternately, swapping their order every round.
  static Rounds of(Plan plan, Load one, Load other) throws BenchFailure, IOException {
    one.run(plan.warmup());
    other.run(plan.warmup());
    Rounds rounds = new Rounds(new ArrayList<>(), new ArrayList<>());
    for (int round = 0; round < plan.rounds(); round++) {
      if (round % 2 == 0) {
        rounds.first.add(one.run(plan.round()));
        rounds.second.add(other.run(plan.round()));
      } else {
        rounds.second.add(other.run(plan.round()));
        rounds.first.add(one.run(plan.round()));
      }
    }
    return rounds;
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
        Median.of(second, Load.Sample::cpuMicros),
        Text.range(cpu(second)),
        nameOfFirst,
        Median.of(first, Load.Sample::cpuMicros),
        Text.range(cpu(first)));
  }

  /// Formats the throughput of both loads for the report.
  String throughputDetail(String nameOfFirst, String nameOfSecond) {
    return Text.of(
        "%s %,.0f/s, %s %,.0f/s",
        nameOfSecond,
        Median.of(second, Load.Sample::throughput),
        nameOfFirst,
        Median.of(first, Load.Sample::throughput));
  }

  private static double[] cpu(List<Load.Sample> samples) {
    return samples.stream().mapToDouble(Load.Sample::cpuMicros).toArray();
  }

  private static double[] throughput(List<Load.Sample> samples) {
    return samples.stream().mapToDouble(Load.Sample::throughput).toArray();
  }
}
