package dev.evenkeel.tools.rollout;

import dev.evenkeel.tools.cluster.Sample;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides whether the new version rejects or loses requests that the old one served. Performs no
/// I/O.
///
/// Applications cause errors too, and each restart moves them to other processes. An error
/// therefore counts only if it has become more frequent in the whole cluster, and is more frequent
/// on the upgraded processes than on the others.
///
/// @param baseline the traffic before the first restart
/// @param ignored the names of errors that are not compared, or [RolloutPlan.Limits#SUCCESS_RATE]
record TrafficRules(Traffic baseline, List<String> ignored) {
  private static final int ERRORS_MIN = 5;
  private static final int FACTOR = 2;
  private static final double MARGIN = 0.001;

  /// A smaller difference between two shares, in standard errors, may be random.
  private static final int SIGNIFICANCE = 3;

  /// Fewer requests on the old processes do not show whether they would return an error too.
  private static final int REQUESTS_MIN = 30;

  /// A shorter or smaller baseline has no steady rate, because canaries send their requests in
  /// bursts.
  private static final long BASELINE_MILLIS_MIN = 15_000;

  private static final int SUCCESSES_MIN = 300;

  Optional<String> errors(Outcomes upgraded, Outcomes old) {
    // The sum covers the operations that are too rare to have a baseline.
    return Stream.concat(upgraded.counts().keySet().stream(), Stream.of(Outcomes.ALL))
        .flatMap(operation ->
            upgraded.of(operation).keySet().stream()
                .filter(error -> !error.equals(Outcomes.SUCCESS) && !ignored.contains(error))
                .flatMap(error -> compare(operation, error, upgraded, old).stream()))
        .findFirst();
  }

  private Optional<String> compare(
      String operation, String error, Outcomes upgraded, Outcomes old) {
    Sample now = upgraded.sample(operation, error);
    Sample others = old.sample(operation, error);
    Sample before = baseline.outcomes().sample(operation, error);
    if (now.failures() < ERRORS_MIN
        || !isWorse(now.plus(others), before)
        || (others.requests() >= REQUESTS_MIN && !isWorse(now, others))) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%d of %d %s returned %s with the new version, against %d of %d with the old one",
            now.failures(),
            now.requests(),
            (operation + " requests").strip(),
            error,
            before.failures(),
            before.requests()));
  }

  /// Compares odds instead of shares, because a share above one half cannot double.
  private static boolean isWorse(Sample sample, Sample reference) {
    double now = sample.failureRatio();
    double before = reference.failureRatio();
    double both = sample.plus(reference).failureRatio();
    double variance = both * (1 - both) * (1.0 / sample.requests() + 1.0 / reference.requests());
    return reference.requests() > 0
        && now * (1 - before) > FACTOR * before * (1 - now)
        && now - before > Math.max(MARGIN, SIGNIFICANCE * Math.sqrt(variance));
  }

  /// Detects the failures that no server counts, such as rejected connections.
  Optional<String> successRate(Traffic now) {
    if (ignored.contains(RolloutPlan.Limits.SUCCESS_RATE)
        || baseline.millis() < BASELINE_MILLIS_MIN
        || baseline.successes() < SUCCESSES_MIN
        || FACTOR * now.successesPerSecond() >= baseline.successesPerSecond()) {
      return Optional.empty();
    }
    return Optional.of("only " + describeRate(now));
  }

  String describeRate(Traffic now) {
    return String.format(
        Locale.ROOT,
        "%.0f reads and writes per second succeeded, against %.0f before the rollout",
        now.successesPerSecond(),
        baseline.successesPerSecond());
  }
}
