package dev.evenkeel.tools.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficRulesTest {
  private static final String ERROR = "UnrecognizedClientException";

  /// @param share errors and requests, such as `5/100`
  private static Outcomes outcomes(String operation, String share) {
    String[] counts = share.split("/", 2);
    return ProcessMetrics.parse(
            """
            evenkeel_request_errors_total{error="%s",operation="%s"} %s
            evenkeel_request_duration_seconds_bucket{operation="%2$s",le="+Inf"} %s
            """
                .formatted(ERROR, operation, counts[0], counts[1]))
        .outcomes();
  }

  private static TrafficRules rules(String baseline, String... ignored) {
    return new TrafficRules(
        new Traffic(outcomes("GetItem", baseline), 6_000, 60_000), List.of(ignored));
  }

  @ParameterizedTest
  @CsvSource({
    "a new error, 0/3000, 100/927, 0/2000, true",
    "a new error in the last stage, 0/3000, 100/3000, 0/0, true",
    "a frequent error replaces all successes, 1800/3000, 3000/3000, 0/0, true",
    "a client with errors moves to the upgraded node, 300/3000, 300/1000, 0/2000, false",
    "both versions return a new error, 0/3000, 100/1000, 200/2000, false",
    "a rare error is missing from a small baseline, 0/100, 30/3000, 0/0, false",
  })
  void comparesEachError(
      String name, String baseline, String upgraded, String old, boolean isWorse) {
    Outcomes now = outcomes("GetItem", upgraded);
    Outcomes others = outcomes("GetItem", old);

    assertThat(rules(baseline).errors(now, others).isPresent()).as(name).isEqualTo(isWorse);
    assertThat(rules(baseline, ERROR).errors(now, others)).isEmpty();
  }

  @Test
  void comparesAnOperationThatHasNoBaseline() {
    assertThat(
            rules("0/3000").errors(outcomes("AssumeRole", "50/50"), outcomes("GetItem", "0/2000")))
        .contains(
            "50 of 50 requests returned "
                + ERROR
                + " with the new version, against 0 of 3000 with the old one");
  }

  @Test
  void comparesTheRateOfSuccesses() {
    Traffic low = new Traffic(Outcomes.NONE, 4_800, 120_000);

    assertThat(rules("0/6000").successRate(low))
        .contains("only 40 reads and writes per second succeeded, against 100 before the rollout");
    assertThat(rules("0/6000").successRate(new Traffic(Outcomes.NONE, 7_200, 120_000))).isEmpty();
    assertThat(rules("0/6000", "success-rate").successRate(low)).isEmpty();
  }
}
