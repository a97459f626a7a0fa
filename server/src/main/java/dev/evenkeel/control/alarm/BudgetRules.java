package dev.evenkeel.control.alarm;

import dev.evenkeel.control.availability.WindowRecord;
import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rules for the error budget and for latency, per table and for the region. Performs no I/O.
///
/// The burn rate is the share of failed requests divided by the share that the target allows. A
/// rule applies if the rate exceeds its limit in both a long and a short period. The long period
/// shows that the loss matters, and the short one that it continues.
///
/// Source: [Alerting on SLOs](https://sre.google/workbook/alerting-on-slos/)
///
/// @param target the share of requests that should succeed, below 1
/// @param latencyTarget the latency that 99 % of requests should meet
public record BudgetRules(double target, Duration latencyTarget) {
  /// The number of windows that the rules read.
  public static final int WINDOWS = 864;

  /// The current window may have only just begun, so the shortest period includes the previous one.
  private static final int RECENT_WINDOWS = 2;

  /// With little traffic, a single error would otherwise exceed every limit.
  private static final int FAILURES_MIN = 10;

  private static final int SLOW_MIN = 100;
  private static final double SLOW_SHARE = 0.01;

  /// Bounds the number of alarms, and the history in memory, when many tables fail at once.
  private static final int TABLES_MAX = 20;

  private record Burn(
      AlarmKind kind, String period, int longWindows, int shortWindows, double rate) {}

  private static final List<Burn> BURNS =
      List.of(
          new Burn(AlarmKind.ERROR_BUDGET_BURN, "hour", 12, RECENT_WINDOWS, 14.4),
          new Burn(AlarmKind.ERROR_BUDGET_BURN, "6 hours", 72, 6, 6),
          new Burn(AlarmKind.ERROR_BUDGET_SLOW_BURN, "3 days", WINDOWS, 72, 1));

  /// Returns the counts of the current and the previous window.
  public static SortedMap<Series, Tally> recent(List<WindowSegment> segments, long window) {
    return WindowRecord.plus(
        new TreeMap<>(),
        segments.stream().filter(each -> each.window() > window - RECENT_WINDOWS).toList());
  }

  /// Returns the tables whose budget must be evaluated. A budget can begin to burn only with a new
  /// failure, so all others need no history.
  public static SortedSet<String> watched(SortedMap<Series, Tally> recent, AlarmState alarms) {
    Stream<String> burning =
        alarms.firing().stream()
            .map(Alarm::symptom)
            .filter(each -> BURNS.stream().anyMatch(burn -> each.is(burn.kind)))
            .map(each ->
                each.subject().equals(Symptom.REGION)
                    ? Series.REGION
                    : each.subject().substring("table ".length()));
    Stream<String> failing =
        recent.entrySet().stream()
            .filter(each -> each.getValue().failures() > 0)
            .sorted(Comparator.comparingLong(each -> -each.getValue().failures()))
            .map(each -> each.getKey().table());
    return new TreeSet<>(
        Stream.concat(burning, failing).distinct().limit(TABLES_MAX + 1L).toList());
  }

  /// Returns the most urgent budget symptom of a table or the region.
  ///
  /// @param records the table's records, by window
  /// @param suspicion the likely cause, if one is known from other evidence
  public Optional<Symptom> burn(
      String table,
      SortedMap<Long, WindowRecord> records,
      long window,
      @Nullable String suspicion) {
    for (Burn burn : BURNS) {
      SortedMap<Series, Tally> burning = sum(records, window, burn.longWindows);
      SortedMap<Series, Tally> lately = sum(records, window, burn.shortWindows);
      double limit = burn.rate * (1 - target);
      burning
          .entrySet()
          .removeIf(each ->
              each.getKey().source() == Source.ATTEMPT
                  || each.getValue().failures() < FAILURES_MIN
                  || each.getValue().failureRatio() <= limit
                  || lately.getOrDefault(each.getKey(), Tally.NONE).failureRatio() <= limit);
      if (!burning.isEmpty()) {
        String cause = suspicion == null ? cause(burning) : suspicion;
        return Optional.of(new Symptom(burn.kind, subject(table), summary(burn, burning), cause));
      }
    }
    return Optional.empty();
  }

  private static SortedMap<Series, Tally> sum(
      SortedMap<Long, WindowRecord> records, long last, int count) {
    SortedMap<Series, Tally> sums = new TreeMap<>();
    for (WindowRecord record : records.tailMap(last - count + 1).values()) {
      record.tallies().forEach((series, tally) -> sums.merge(series, tally, Tally::plus));
    }
    return sums;
  }

  private static String summary(Burn burn, SortedMap<Series, Tally> burning) {
    return "in the last "
        + burn.period
        + ", "
        + burning.entrySet().stream()
            .map(each -> share(each.getValue().failureRatio(), each.getKey()))
            .collect(Collectors.joining(", "))
        + " failed";
  }

  private static String cause(SortedMap<Series, Tally> burning) {
    // The servers do not count the requests of canaries, so check which errors those received.
    boolean hasServerErrors =
        burning.entrySet().stream()
            .anyMatch(each ->
                each.getKey().source() == Source.CANARY && hasMostlyServerErrors(each.getValue()));
    return burning.firstKey().source() == Source.SERVER || hasServerErrors
        ? "the servers return errors; check 'evenkeel status' and the server logs"
        : "the servers do not see these failures; check the network and the load balancer in front of them";
  }

  private static boolean hasMostlyServerErrors(Tally tally) {
    long returned =
        Stream.of("ServiceUnavailable", "InternalServerError")
            .mapToLong(error -> tally.errors().getOrDefault(error, 0L))
            .sum();
    return 2 * returned > tally.failures();
  }

  /// Returns a symptom for each table, and the region, whose recent requests are slow.
  public List<Symptom> latency(SortedMap<Series, Tally> recent) {
    SortedMap<String, Symptom> symptoms = new TreeMap<>();
    recent.forEach((series, tally) -> {
      long slow = tally.slowerThan(latencyTarget);
      if (series.source() != Source.ATTEMPT
          && slow >= SLOW_MIN
          && slow > SLOW_SHARE * tally.requests()) {
        // The server's series come first.
        symptoms.putIfAbsent(
            series.table(),
            new Symptom(
                AlarmKind.HIGH_LATENCY,
                subject(series.table()),
                share((double) slow / tally.requests(), series)
                    + " take more than "
                    + latencyTarget.toMillis()
                    + " ms",
                latencyCause(series.source())));
      }
    });
    return symptoms.values().stream().limit(TABLES_MAX + 1L).toList();
  }

  private static String latencyCause(Source source) {
    return switch (source) {
      case SERVER -> "a slow disk or an overloaded node; check 'evenkeel nodes'";
      case CANARY -> "a slow node or network; check 'evenkeel canary status' and 'evenkeel nodes'";
      case CLIENT, ATTEMPT ->
          "the servers respond in time; check the network, and whether the clients retry or are overloaded";
    };
  }

  private static String share(double ratio, Series series) {
    return String.format(
        Locale.ROOT, "%.3f%% of %s %ss", 100 * ratio, series.source().label(), series.access());
  }

  private static String subject(String table) {
    return table.isEmpty() ? Symptom.REGION : "table " + table;
  }
}
