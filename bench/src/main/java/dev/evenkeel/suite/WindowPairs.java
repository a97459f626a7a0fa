package dev.evenkeel.suite;

import java.util.ArrayList;
import java.util.List;

/// Windows of the quiet table's requests during a disturbance, each with the steady state before
/// it.
final class WindowPairs {
  private final List<Latencies> steady = new ArrayList<>();
  private final List<Latencies> during = new ArrayList<>();

  void add(Latencies before, Latencies disturbed) {
    steady.add(before);
    during.add(disturbed);
  }

  boolean isEmpty() {
    return during.isEmpty();
  }

  double ratio() {
    return Median.ofRatios(p99(during), baseline());
  }

  /// Reports the median ratio of the p99 latencies. A median hides rare stalls, so the details have
  /// the percentiles of all windows together, and any failed request misses the target.
  Figure figure(String name, double min, double max, String detail) {
    double ratio = ratio();
    long failures = Latencies.of(during).failures() + Latencies.of(steady).failures();
    return new Figure(
        name + ": p99 against the steady state",
        Text.of("%.2f ×", ratio),
        min > 0 ? min + "–" + max + " ×" : "≤ " + max + " ×",
        ratio >= min && ratio <= max && failures == 0,
        Text.of(
            "%s; %s; during: %s; steady: %s; %d failed",
            detail,
            Median.spread(p99(during), baseline()),
            summary(during),
            summary(steady),
            failures));
  }

  /// Returns the median steady p99 for each pair. A disturbance can spill into the next steady
  /// window, which must not improve the next ratio.
  private double[] baseline() {
    double median = Median.of(p99(steady));
    return steady.stream().mapToDouble(_ -> median).toArray();
  }

  private static String summary(List<Latencies> windows) {
    Latencies all = Latencies.of(windows);
    return Text.of(
        "read p99 %.1f, write p99 %.1f, maximum %.0f ms",
        all.alternate(0).percentile(99), all.alternate(1).percentile(99), all.percentile(100));
  }

  private static double[] p99(List<Latencies> windows) {
    return windows.stream().mapToDouble(Latencies::flooredP99).toArray();
  }
}
