package dev.evenkeel.control.availability;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.platform.telemetry.Tally;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The Prometheus metrics of tables and of availability. Thread-safe.
///
/// The first tables that this process serves or leads get their own label, and the others share
/// one. A table keeps its label until it is deleted, so that counters never fall.
public final class TableMetrics {
  /// Not a valid table name.
  private static final String OTHER = "(other)";

  private static final Set<String> THROTTLES =
      Set.of(
          ApiException.Kind.PROVISIONED_THROUGHPUT_EXCEEDED.shape(),
          ApiException.Kind.REQUEST_LIMIT_EXCEEDED.shape(),
          ApiException.Kind.THROTTLING.shape());

  private final int labelsMax;
  private final Set<String> labelled = new ConcurrentSkipListSet<>();

  // The series of both maps have labels in place of table names.
  private final SortedMap<Series, Tally> tallies = new ConcurrentSkipListMap<>();
  private final SortedMap<Series, Long> consumedHalves = new ConcurrentSkipListMap<>();

  /// @param labelsMax the number of tables that get their own label
  public TableMetrics(int labelsMax) {
    this.labelsMax = labelsMax;
    for (Source source : Source.values()) {
      add(new Series(Series.REGION, source, false), Tally.NONE);
      add(new Series(Series.REGION, source, true), Tally.NONE);
    }
  }

  private String label(String table) {
    if (!table.isEmpty() && labelled.size() < labelsMax) {
      labelled.add(table);
    }
    return table.isEmpty() || labelled.contains(table) ? table : OTHER;
  }

  private Series labelled(Series series) {
    return new Series(label(series.table()), series.source(), series.isWrite());
  }

  public void add(Series series, Tally tally) {
    if (series.table().isEmpty() || series.source() == Source.SERVER) {
      tallies.merge(labelled(series), tally, Tally::plus);
    }
  }

  public void addConsumed(Series series, long halves) {
    consumedHalves.merge(labelled(series), halves, Long::sum);
  }

  /// Frees the labels of deleted tables.
  public void retain(Predicate<String> exists) {
    for (String table : List.copyOf(labelled)) {
      if (!exists.test(table)) {
        labelled.remove(table);
        Series.ofTable(tallies, table).clear();
        Series.ofTable(consumedHalves, table).clear();
      }
    }
  }

  /// @param bytes the size of the partitions that this process leads, by table name
  public List<Metric> collect(SortedMap<String, Long> bytes) {
    Metric consumed =
        counter(
            "evenkeel_table_consumed_capacity_units",
            "Capacity consumed on the table and its indexes.");
    consumedHalves.forEach((series, halves) ->
        consumed.add(halves / 2.0, "table", series.table(), "access", series.access()));
    Metric size =
        new Metric(
            "evenkeel_table_size_bytes",
            "Size of the table's items in the partitions that this process leads.",
            Metric.Type.GAUGE);
    SortedMap<String, Long> sizes = new TreeMap<>();
    bytes.forEach((table, each) -> sizes.merge(label(table), each, Long::sum));
    sizes.forEach((table, each) -> size.add(each.doubleValue(), "table", table));
    return Stream.of(ofRegion(), ofTables(), List.of(consumed, size))
        .flatMap(List::stream)
        .toList();
  }

  private List<Metric> ofRegion() {
    Metric requests =
        counter(
            "evenkeel_availability_requests", "Data-plane requests, by where they were observed.");
    Metric failures =
        counter("evenkeel_availability_failures", "Requests that count against availability.");
    Series.ofTable(tallies, Series.REGION)
        .forEach((series, tally) -> {
          String[] labels = {"source", series.source().label(), "access", series.access()};
          requests.add((double) tally.requests(), labels);
          failures.add((double) tally.failures(), labels);
        });
    return List.of(requests, failures);
  }

  private List<Metric> ofTables() {
    Metric requests = counter("evenkeel_table_requests", "Requests that name the table.");
    Metric failures =
        counter(
            "evenkeel_table_failures", "Requests for the table that failed with a server error.");
    Metric errors =
        counter(
            "evenkeel_table_errors", "Requests for the table that did not succeed, by error name.");
    Metric throttles =
        counter("evenkeel_table_throttles", "Requests for the table that were throttled.");
    Metric durations =
        new Metric(
            "evenkeel_table_request_duration_seconds",
            "Latency of the requests for the table.",
            Metric.Type.HISTOGRAM);
    tallies.forEach((series, tally) -> {
      if (series.table().isEmpty()) {
        return;
      }
      String[] labels = {"table", series.table(), "access", series.access()};
      requests.add((double) tally.requests(), labels);
      failures.add((double) tally.failures(), labels);
      durations.add(tally, labels);

      for (Map.Entry<String, Long> error : tally.errors().entrySet()) {
        errors.add(
            error.getValue().doubleValue(),
            "table",
            series.table(),
            "access",
            series.access(),
            "error",
            error.getKey());
      }
      throttles.add((double) throttled(tally), labels);
    });
    return List.of(requests, failures, errors, throttles, durations);
  }

  /// Returns the number of requests that were throttled.
  public static long throttled(Tally tally) {
    return THROTTLES.stream().mapToLong(name -> tally.errors().getOrDefault(name, 0L)).sum();
  }

  private static Metric counter(String name, String help) {
    return new Metric(name, help, Metric.Type.COUNTER);
  }
}
