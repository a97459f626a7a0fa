package dev.evenkeel.control.availability;

import dev.evenkeel.data.monitoring.Alarm;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.data.monitoring.WindowSegment;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Summarizes the availability of a table or the region over a range of windows.
///
/// A window without requests is unknown, and counts neither for nor against the target.
///
/// @param target the share of requests that should succeed, below 1
/// @param records the table's records by window, within the range
/// @param region the region's records, which show whether a window is complete
/// @param nowMillis the end of the range
public record AvailabilityReport(
    double target,
    long fromWindow,
    long nowMillis,
    SortedMap<Long, WindowRecord> records,
    SortedMap<Long, WindowRecord> region) {
  private static final int WORST_MAX = 5;

  /// A running process renews its segment three times within this period.
  private static final long STALE_MILLIS = Duration.ofSeconds(20).toMillis();

  private static final double PLACES = 1e4;

  private record Counted(long window, Series series, Tally tally) {}

  /// Writes the report into the current object.
  ///
  /// @param withWindows whether to list every window
  public void write(JsonOut out, boolean withWindows) {
    List<Counted> all = new ArrayList<>();
    records.forEach((window, record) ->
        record.tallies().forEach((series, tally) -> all.add(new Counted(window, series, tally))));
    all.removeIf(each -> each.tally.requests() == 0);
    SortedSet<Long> measured = new TreeSet<>(all.stream().map(Counted::window).toList());
    long total = WindowSegment.windowOf(nowMillis) - fromWindow + 1;
    out.decimal("target", 100 * target, 4)
        .string("from", start(fromWindow))
        .string("to", Alarm.time(nowMillis))
        .number("measuredWindows", measured.size())
        .number("unknownWindows", total - measured.size())
        .array("series");
    all.stream()
        .collect(Collectors.groupingBy(Counted::series, TreeMap::new, Collectors.toList()))
        .forEach((series, windows) -> writeSeries(series, windows, out.object()).end());
    out.endArray();
    writeWindows(
        all.stream()
            .filter(each -> each.tally.failures() > 0 && each.series.source() != Source.ATTEMPT)
            .sorted(Comparator.comparingDouble(each -> -each.tally.failureRatio()))
            .limit(WORST_MAX),
        out.array("worst"));
    writeIncomplete(out.array("incomplete"));
    writeUnknown(measured, out.array("unknown"));
    if (withWindows) {
      writeWindows(all.stream(), out.array("windows"));
    }
  }

  /// Clients send fewer requests during an outage, so the share of failed requests can understate
  /// it. The budget therefore uses the mean of the windows if that is worse.
  private JsonOut writeSeries(Series series, List<Counted> windows, JsonOut out) {
    Tally sum = windows.stream().map(Counted::tally).reduce(Tally.NONE, Tally::plus);
    double mean =
        windows.stream().mapToDouble(each -> each.tally.failureRatio()).average().orElseThrow();
    return write(series, sum, out)
        .decimal("windowMean", percent(mean))
        .decimal(
            "budgetRemaining", 100 * (1 - Math.max(mean, sum.failureRatio()) / (1 - target)), 1);
  }

  private static void writeWindows(Stream<Counted> windows, JsonOut out) {
    windows.forEach(each ->
        write(each.series, each.tally, out.object().string("start", start(each.window))).end());
    out.endArray();
  }

  private static JsonOut write(Series series, Tally tally, JsonOut out) {
    out.string("source", series.source().label())
        .string("access", series.access())
        .number("requests", tally.requests())
        .number("failures", tally.failures())
        .decimal("availability", percent(tally.failureRatio()))
        .object("errors");
    tally.errors().forEach(out::number);
    return writeLatencies(tally, out.end().object("latencyMillis")).end();
  }

  /// Writes the quantiles of the latency, in milliseconds, into the current object.
  public static JsonOut writeLatencies(Tally tally, JsonOut out) {
    writeLatency("p50", tally.latencySeconds(0.5), out);
    writeLatency("p99", tally.latencySeconds(0.99), out);
    writeLatency("p999", tally.latencySeconds(0.999), out);
    return out;
  }

  /// Omits a latency above the highest bucket.
  private static void writeLatency(String name, double seconds, JsonOut out) {
    if (Double.isFinite(seconds)) {
      out.decimal(name, 1e3 * seconds, 2);
    }
  }

  /// Rounds down, so that a failure is never shown as 100 %.
  private static double percent(double failureRatio) {
    return (100 * PLACES - Math.ceil(failureRatio * 100 * PLACES - 1e-9)) / PLACES;
  }

  private void writeIncomplete(JsonOut out) {
    long staleMillis = nowMillis - STALE_MILLIS;
    region.forEach((window, record) -> {
      SortedSet<String> missing = record.missing(staleMillis);
      if (!missing.isEmpty() && WindowSegment.startMillis(window) < staleMillis) {
        out.object()
            .string("start", start(window))
            .strings("processes", List.copyOf(missing))
            .end();
      }
    });
    out.endArray();
  }

  private void writeUnknown(SortedSet<Long> measured, JsonOut out) {
    long next = fromWindow;
    for (long window :
        Stream.concat(measured.stream(), Stream.of(WindowSegment.windowOf(nowMillis) + 1))
            .toList()) {
      if (window > next) {
        out.object()
            .string("from", start(next))
            .string("to", Alarm.time(Math.min(nowMillis, WindowSegment.startMillis(window))))
            .end();
      }
      next = window + 1;
    }
    out.endArray();
  }

  private static String start(long window) {
    return Alarm.time(WindowSegment.startMillis(window));
  }
}
