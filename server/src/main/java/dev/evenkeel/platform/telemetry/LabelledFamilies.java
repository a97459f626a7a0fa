package dev.evenkeel.platform.telemetry;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the metrics whose series are known only at the time of a scrape: per-operation metrics,
/// named events, histograms and those of [Telemetry#collect].
final class LabelledFamilies implements MultiCollector {
  private final Telemetry telemetry;

  LabelledFamilies(Telemetry telemetry) {
    this.telemetry = telemetry;
  }

  @Override
  public MetricSnapshots collect() {
    List<Metric> all = new ArrayList<>(operations());
    all.add(events());
    all.addAll(histograms());
    telemetry.collectors().values().forEach(collector -> all.addAll(collector.get()));
    return new MetricSnapshots(all.stream().map(MetricConversion::toSnapshot).toList());
  }

  private List<Metric> operations() {
    Metric durations =
        new Metric(
            "evenkeel_request_duration_seconds",
            "Time from receiving a complete request to writing its response to the socket.",
            Metric.Type.HISTOGRAM);
    Metric errors =
        new Metric(
            "evenkeel_request_errors", "Failed requests, by error name.", Metric.Type.COUNTER);
    Metric inFlight =
        new Metric("evenkeel_requests_in_flight", "Requests in progress.", Metric.Type.GAUGE);
    telemetry
        .operations()
        .forEach((operation, meter) -> {
          durations.points().add(point(meter.latency(), List.of("operation", operation)));
          meter
              .errors()
              .forEach((error, count) ->
                  errors.add(count.doubleValue(), "operation", operation, "error", error));
          inFlight.add((double) meter.inFlight(), "operation", operation);
        });
    return List.of(durations, errors, inFlight);
  }

  private Metric events() {
    Metric events = new Metric("evenkeel_events", "Internal events, by name.", Metric.Type.COUNTER);
    telemetry
        .probes()
        .counts()
        .forEach((event, count) -> events.add(count.doubleValue(), "event", event));
    return events;
  }

  private Collection<Metric> histograms() {
    Map<String, Metric> families = new LinkedHashMap<>();
    telemetry
        .histograms()
        .forEach((name, histogram) ->
            families
                .computeIfAbsent(name.name(), _ -> family(name))
                .points()
                .add(point(histogram, name.labels())));
    return families.values();
  }

  private static Metric family(Telemetry.MeterName name) {
    String full = (Exposition.PREFIX + name.name()).replace('.', '_').replace('-', '_');
    return new Metric(full + "_seconds", name.help(), Metric.Type.HISTOGRAM);
  }

  private static Metric.Point point(LatencyHistogram histogram, List<String> labels) {
    return new Metric.Point(
        labels, histogram.sumNanos() / 1e9, Arrays.stream(histogram.counts()).boxed().toList());
  }
}
