package dev.evenkeel.platform.telemetry;

import java.util.ArrayList;
import java.util.List;

/// The current values of a metric, independent of any export format.
///
/// @param name the Prometheus name; a counter's name has no `_total` suffix
public record Metric(String name, String help, Type type, List<Point> points) {
  public enum Type {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /// One series.
  ///
  /// @param labels alternating keys and values
  /// @param value for a histogram, the sum in seconds
  /// @param buckets for a histogram, the count in each bucket of [LatencyHistogram]
  public record Point(List<String> labels, double value, List<Long> buckets) {}

  /// Creates a metric without series.
  public Metric(String name, String help, Type type) {
    this(name, help, type, new ArrayList<>());
  }

  /// Adds a series of a counter or gauge.
  public void add(double value, String... labels) {
    points.add(new Point(List.of(labels), value, List.of()));
  }

  /// Adds a series of a histogram.
  public void add(Tally tally, String... labels) {
    points.add(new Point(List.of(labels), tally.nanos() / 1e9, tally.latencies()));
  }
}
