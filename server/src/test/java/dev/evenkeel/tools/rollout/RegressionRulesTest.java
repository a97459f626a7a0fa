package dev.evenkeel.tools.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.tools.cluster.Sample;
import java.time.Duration;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegressionRulesTest {
  private final RegressionRules rules = new RegressionRules(3);

  private static Sample counts(long requests, long failures) {
    return new Sample(requests, failures, new TreeMap<>());
  }

  private static Sample timed(int requests, double millis) {
    return Stream.generate(() -> Sample.of(false, Duration.ofNanos((long) (millis * 1e6))))
        .limit(requests)
        .reduce(Sample.NONE, Sample::plus);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 5, 100, 0, true",
    "100, 5, 0, 0, true",
    "10, 4, 100, 0, false",
    "100000, 50, 100000, 0, false",
    "100000, 200, 100000, 0, true",
    "1000, 30, 1000, 20, false",
    "1000, 50, 1000, 20, true",
  })
  void comparesFailures(
      long requests, long failures, long oldRequests, long oldFailures, boolean isWorse) {
    assertThat(
            rules
                .failures("writes", counts(requests, failures), counts(oldRequests, oldFailures))
                .isPresent())
        .isEqualTo(isWorse);
  }

  @ParameterizedTest
  @CsvSource({
    "30, 20, 2, true",
    "29, 20, 2, false",
    "30, 5, 2, false",
    "30, 0.9, 0.1, false",
    "30, 2, 20, false"
  })
  void comparesMedians(int requests, double millis, double oldMillis, boolean isWorse) {
    assertThat(
            rules.latency("reads", timed(requests, millis), timed(100, oldMillis), 0).isPresent())
        .isEqualTo(isWorse);
  }

  @Test
  void distanceFromTheLeadersIsNoRegression() {
    assertThat(rules.latency("reads", timed(100, 72), timed(100, 2), 70)).isEmpty();
    assertThat(rules.latency("reads", timed(100, 300), timed(100, 2), 70)).isPresent();
  }

  @Test
  void comparesTheTailOfLargeSamples() {
    Sample old = timed(1_000, 2);
    assertThat(rules.latency("reads", timed(980, 2).plus(timed(20, 200)), old, 0))
        .get()
        .asString()
        .startsWith("the p99 latency of reads");
    assertThat(rules.latency("reads", timed(980, 2).plus(timed(20, 30)), old, 0)).isEmpty();
    assertThat(rules.latency("reads", timed(98, 2).plus(timed(2, 200)), old, 0)).isEmpty();
  }

  @Test
  void readsRequestsSinceAnEarlierScrape() {
    String page =
        """
        # TYPE process_start_time_seconds gauge
        process_start_time_seconds 1.798320036942E9
        evenkeel_replica_groups{node="3"} 15.0
        evenkeel_request_duration_seconds_bucket{operation="GetItem",le="5.0E-4"} 1
        evenkeel_request_duration_seconds_bucket{operation="GetItem",le="0.001"} %1$d
        evenkeel_request_duration_seconds_bucket{operation="GetItem",le="+Inf"} %1$d
        evenkeel_request_duration_seconds_bucket{operation="ListTables",le="+Inf"} 7
        evenkeel_request_errors_total{error="ValidationException",operation="GetItem"} %1$d.0
        evenkeel_request_errors_total{error="InternalServerError",operation="GetItem"} %2$d.0
        jvm_something NaN
        """;
    ProcessMetrics before = ProcessMetrics.parse(page.formatted(10, 1));
    ProcessMetrics after = ProcessMetrics.parse(page.formatted(110, 4));

    assertThat(after.run()).isEqualTo("1.798320036942E9");
    assertThat(after.node()).isEqualTo(3);
    assertThat(after.operations()).containsOnlyKeys("GetItem");
    Sample change =
        after
            .operations()
            .firstEntry()
            .getValue()
            .minus(before.operations().firstEntry().getValue());
    assertThat(change.requests()).isEqualTo(100);
    assertThat(change.failures()).isEqualTo(3);
    assertThat(change.millis(0.5)).isBetween(0.6, 0.8);
  }
}
