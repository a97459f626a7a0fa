package dev.evenkeel.platform.telemetry;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts between [Metric]s and the snapshots of the Prometheus client.
final class MetricConversion {
  private MetricConversion() {}

  static MetricSnapshot toSnapshot(Metric metric) {
    return switch (metric.type()) {
      case COUNTER -> {
        var family = CounterSnapshot.builder().name(metric.name()).help(metric.help());
        for (Metric.Point point : metric.points()) {
          family.dataPoint(
              CounterDataPointSnapshot.builder()
                  .labels(labels(point))
                  .value(point.value())
                  .build());
        }
        yield family.build();
      }
      case GAUGE -> {
        var family = GaugeSnapshot.builder().name(metric.name()).help(metric.help());
        for (Metric.Point point : metric.points()) {
          family.dataPoint(
              GaugeDataPointSnapshot.builder().labels(labels(point)).value(point.value()).build());
        }
        yield family.build();
      }
      case HISTOGRAM -> {
        var family = HistogramSnapshot.builder().name(metric.name()).help(metric.help());
        for (Metric.Point point : metric.points()) {
          long[] counts = point.buckets().stream().mapToLong(Long::longValue).toArray();
          family.dataPoint(
              HistogramDataPointSnapshot.builder()
                  .labels(labels(point))
                  .classicHistogramBuckets(
                      ClassicHistogramBuckets.of(LatencyHistogram.boundsSeconds(), counts))
                  .sum(point.value())
                  .build());
        }
        yield family.build();
      }
    };
  }

  private static Labels labels(Metric.Point point) {
    return Labels.of(point.labels().toArray(new String[0]));
  }

  /// Returns nothing for a summary. Only the JVM's garbage collection pauses are summaries.
  static Optional<Metric> fromSnapshot(MetricSnapshot snapshot) {
    Metric.@Nullable Type type =
        switch (snapshot) {
          case CounterSnapshot _ -> Metric.Type.COUNTER;
          case GaugeSnapshot _ -> Metric.Type.GAUGE;
          case HistogramSnapshot _ -> Metric.Type.HISTOGRAM;
          default -> null;
        };
    return Optional.ofNullable(type)
        .map(known ->
            new Metric(
                snapshot.getMetadata().getPrometheusName(),
                Objects.requireNonNullElse(snapshot.getMetadata().getHelp(), ""),
                known,
                snapshot.getDataPoints().stream().map(MetricConversion::point).toList()));
  }

  private static Metric.Point point(DataPointSnapshot point) {
    List<String> labels =
        point.getLabels().stream()
            .flatMap(each -> Stream.of(each.getName(), each.getValue()))
            .toList();
    return switch (point) {
      case CounterDataPointSnapshot counter ->
          new Metric.Point(labels, counter.getValue(), List.of());
      case GaugeDataPointSnapshot gauge -> new Metric.Point(labels, gauge.getValue(), List.of());
      case HistogramDataPointSnapshot histogram ->
          new Metric.Point(
              labels,
              histogram.getSum(),
              histogram.getClassicBuckets().stream().map(each -> each.getCount()).toList());
      default -> throw new IllegalArgumentException("unsupported data point: " + point);
    };
  }
}
