package dev.evenkeel.platform.telemetry;

import dev.evenkeel.platform.telemetry.Telemetry.MeterName;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleSupplier;

/// Renders [Telemetry] in the Prometheus text format through Micrometer's registry, adding JVM and
/// process metrics.
///
/// Counters and gauges become Micrometer meters that read our values. Histograms and metrics with
/// dynamic labels (errors by name, events) go through [LabelledFamilies], because Micrometer has no
/// meter that reads an existing histogram.
///
/// Accessed only under the lock of its [Telemetry].
final class Exposition {
  static final String PREFIX = "evenkeel.";

  private final Telemetry telemetry;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /// The meters already added to the registry.
  private final Set<MeterName> registered = new HashSet<>();

  Exposition(Telemetry telemetry) {
    this.telemetry = telemetry;
    registry.getPrometheusRegistry().register(new LabelledFamilies(telemetry));
    new JvmMemoryMetrics().bindTo(registry);
    new JvmThreadMetrics().bindTo(registry);
    new ProcessorMetrics().bindTo(registry);
    new FileDescriptorMetrics().bindTo(registry);
    new UptimeMetrics().bindTo(registry);
    bindGarbageCollector();
  }

  String scrape() {
    registerNewMeters();
    return registry.scrape();
  }

  List<Metric> metrics() {
    registerNewMeters();
    return registry.getPrometheusRegistry().scrape().stream()
        .flatMap(snapshot -> MetricConversion.fromSnapshot(snapshot).stream())
        .toList();
  }

  private void registerNewMeters() {
    telemetry.counters().forEach(this::register);
    telemetry.gauges().keySet().forEach(this::register);
  }

  /// Binds the GC metrics. They are never closed, because the registry lives as long as the
  /// process.
  @SuppressWarnings({"resource", "MustBeClosedChecker"})
  private void bindGarbageCollector() {
    new JvmGcMetrics().bindTo(registry);
  }

  private void register(MeterName name, Counter counter) {
    if (registered.add(name)) {
      FunctionCounter.builder(PREFIX + name.name(), counter, Counter::value)
          .description(name.help())
          .tags(tags(name))
          .register(registry);
    }
  }

  /// Registers a gauge that is looked up on every scrape, so that a replacement gauge takes effect.
  private void register(MeterName name) {
    if (registered.add(name)) {
      Gauge.builder(PREFIX + name.name(), () -> value(name))
          .description(name.help())
          .tags(tags(name))
          .register(registry);
    }
  }

  private double value(MeterName name) {
    DoubleSupplier gauge = telemetry.gauges().get(name);
    return gauge == null ? Double.NaN : gauge.getAsDouble();
  }

  private static Tags tags(MeterName name) {
    return Tags.of(name.labels().toArray(new String[0]));
  }
}
