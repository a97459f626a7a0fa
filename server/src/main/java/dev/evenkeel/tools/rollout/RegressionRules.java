package dev.evenkeel.tools.rollout;

import dev.evenkeel.tools.cluster.Sample;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Decides whether upgraded processes are worse than a reference. Performs no I/O.
///
/// @param slowdownMax the factor by which latency may exceed that of the reference
record RegressionRules(double slowdownMax) {
  /// With little traffic, a single error would otherwise exceed every limit.
  private static final int FAILURES_MIN = 5;

  /// The failure ratio may be this factor of the reference's, plus the margin.
  private static final int FAILURE_FACTOR = 2;

  private static final double FAILURE_MARGIN = 0.001;

  /// @param requestsMin the size of a sample from which the quantile can be estimated
  /// @param marginMillis a smaller difference is ignored. A restarted process runs code that is not
  ///   fully compiled yet.
  private record Quantile(String name, double quantile, int requestsMin, double marginMillis) {}

  private static final Quantile MEDIAN = new Quantile("median", 0.5, 30, 1);
  private static final List<Quantile> QUANTILES =
      List.of(MEDIAN, new Quantile("p99", 0.99, 1_000, 50));

  /// Whether the sample is large enough to compare latencies with.
  static boolean isUsable(Sample sample) {
    return sample.timed() >= MEDIAN.requestsMin;
  }

  /// @param kind names the requests
  Optional<String> failures(String kind, Sample upgraded, Sample reference) {
    if (upgraded.failures() < FAILURES_MIN
        || upgraded.failureRatio() <= FAILURE_FACTOR * reference.failureRatio() + FAILURE_MARGIN) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%d of %d %s failed (%.1f%%) with the new version, against %d of %d with the old one",
            upgraded.failures(),
            upgraded.requests(),
            kind,
            100 * upgraded.failureRatio(),
            reference.failures(),
            reference.requests()));
  }

  /// @param distanceMillis how much further from the leaders the upgraded processes may be
  Optional<String> latency(String kind, Sample upgraded, Sample reference, double distanceMillis) {
    for (Quantile each : QUANTILES) {
      double now = upgraded.millis(each.quantile);
      double before = reference.millis(each.quantile);
      if (Math.min(upgraded.timed(), reference.timed()) >= each.requestsMin
          && now > slowdownMax * (before + distanceMillis)
          && now > before + each.marginMillis) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "the %s latency of %s is %.1f ms with the new version, against %.1f ms with the old one",
                each.name,
                kind,
                now,
                before));
      }
    }
    return Optional.empty();
  }
}
