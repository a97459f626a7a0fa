package dev.evenkeel.control.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BudgetRulesTest {
  private static final long NOW = 10_000;
  private static final Series WRITES = new Series("orders", Source.SERVER, true);

  private final BudgetRules rules = new BudgetRules(0.9999, Duration.ofMillis(500));
  private final List<WindowSegment> segments = new ArrayList<>();

  private void add(long window, Series series, long requests, long failures) {
    Tally tally =
        Tally.of(requests - failures, "", false, 1)
            .plus(Tally.of(failures, "InternalServerError", true, 1));
    segments.add(
        new WindowSegment(
            segments.size(), "node 1", window, 0, true, new TreeMap<>(Map.of(series, tally))));
  }

  /// Adds 1,000 requests per second for the last three days.
  private void addHistory(long failuresPerWindow) {
    for (long window = NOW - BudgetRules.WINDOWS; window < NOW; window++) {
      add(window, WRITES, 300_000, failuresPerWindow);
    }
  }

  private String alarm(long window) {
    return rules
        .burn("orders", WindowRecord.merge(new TreeMap<>(), segments, "orders"), window, null)
        .map(Symptom::name)
        .orElse("");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200, 290})
  void onePercentOfErrorsPagesWithinNineMinutes(int startSecond) {
    addHistory(0);
    int second = 0;
    do {
      second += 10;
      add(NOW + (second - 1) / 300, WRITES, 10_000, second > startSecond ? 100 : 0);
    } while (second < 3_600 && !alarm(NOW + (second - 1) / 300).equals("ErrorBudgetBurn"));

    assertThat(second - startSecond).isBetween(450, 540);
  }

  @ParameterizedTest
  @CsvSource({"29,''", "31,ErrorBudgetSlowBurn", "179,ErrorBudgetSlowBurn", "181,ErrorBudgetBurn"})
  void steadyErrorsAlarmByTheirRate(int failuresPerWindow, String expected) {
    addHistory(failuresPerWindow);

    assertThat(alarm(NOW)).isEqualTo(expected);
  }

  @Test
  void aFewFailuresOrRetriedAttemptsRaiseNothing() {
    add(NOW, WRITES, 9, 9);
    add(NOW, new Series("orders", Source.ATTEMPT, true), 1_000, 1_000);

    assertThat(alarm(NOW)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"500,1000,0", "501,1000,1", "501,100,0"})
  void latencyAlarmsAboveOnePercentOfSlowRequests(long millis, long slow, int symptoms) {
    Tally tally =
        Tally.of(20_000, "", false, 1).plus(Tally.of(slow, "", false, millis * 1_000_000));

    assertThat(rules.latency(new TreeMap<>(Map.of(WRITES, tally)))).hasSize(symptoms);
  }

  @ParameterizedTest
  @CsvSource({"ServiceUnavailable,the servers return errors", "Timeout,check the network"})
  void theCauseOfCanaryFailuresDependsOnTheirError(String error, String cause) {
    Series series = new Series(Series.REGION, Source.CANARY, true);
    segments.add(
        new WindowSegment(
            0,
            "node 1",
            NOW,
            0,
            true,
            new TreeMap<>(Map.of(series, Tally.of(20, error, true, 1)))));
    var records = WindowRecord.merge(new TreeMap<>(), segments, Series.REGION);

    assertThat(rules.burn(Series.REGION, records, NOW, null).orElseThrow().cause()).contains(cause);
  }

  @Test
  void slowCanariesDoNotRuleOutTheServers() {
    Series series = new Series(Series.REGION, Source.CANARY, true);
    Tally tally = Tally.of(200, "", false, 900_000_000);

    assertThat(rules.latency(new TreeMap<>(Map.of(series, tally))).getFirst().cause())
        .contains("a slow node");
  }
}
