package dev.evenkeel.platform.telemetry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The metrics of a process, or one node's view of them. Counters and histograms are shared by all
/// nodes in the process, while each node has its own gauges.
public final class Telemetry {
  private static final String NODE = "node";

  private final Probes probes;
  private final Bugs bugs;
  private final ConcurrentSkipListMap<String, OperationMeter> operations;
  private final ReentrantLock lock;

  /// This map and the next three are guarded by `lock`.
  private final Map<MeterName, Counter> counters;

  private final Map<MeterName, DoubleSupplier> gauges;
  private final Map<MeterName, LatencyHistogram> histograms;
  private final Map<String, Supplier<List<Metric>>> collectors;

  /// Alternating label keys and values, prepended to each gauge's own labels.
  private final List<String> gaugeLabels;

  /// Created on the first scrape. Guarded by `lock`.
  private @Nullable Exposition exposition;

  /// Creates the root instance for a process.
  public Telemetry() {
    probes = new Probes();
    bugs = new Bugs(probes);
    operations = new ConcurrentSkipListMap<>();
    lock = new ReentrantLock();
    counters = new LinkedHashMap<>();
    gauges = new LinkedHashMap<>();
    histograms = new LinkedHashMap<>();
    collectors = new LinkedHashMap<>();
    gaugeLabels = List.of();
  }

  private Telemetry(Telemetry process, List<String> gaugeLabels) {
    probes = process.probes;
    bugs = process.bugs;
    operations = process.operations;
    lock = process.lock;
    counters = process.counters;
    gauges = process.gauges;
    histograms = process.histograms;
    collectors = process.collectors;
    this.gaugeLabels = gaugeLabels;
  }

  /// Returns a view for one node in this process. It shares the process's meters, but adds a node
  /// label to gauges so that they do not replace those of other nodes.
  ///
  /// @param number the node number
  public Telemetry ofNode(int number) {
    return new Telemetry(this, List.of(NODE, Integer.toString(number)));
  }

  /// Returns the named event counters.
  public Probes probes() {
    return probes;
  }

  /// Returns the reporter of unexpected exceptions.
  public Bugs bugs() {
    return bugs;
  }

  /// Returns the meter of an API operation, creating it on first use. Callers should cache it.
  ///
  /// @param name the operation name, from a fixed set
  public OperationMeter operation(String name) {
    return operations.computeIfAbsent(name, key -> new OperationMeter());
  }

  /// Returns the counter with this name and these labels, creating it on first use.
  ///
  /// @param name a dotted name without the prefix or `total` suffix, such as `wal.syncs`
  /// @param help a one-sentence description
  /// @param labels alternating keys and values; the values must come from a fixed set
  public Counter counter(String name, String help, String... labels) {
    lock.lock();
    try {
      return counters.computeIfAbsent(MeterName.of(name, help, labels), key -> new Counter());
    } finally {
      lock.unlock();
    }
  }

  /// Returns the histogram with this name and these labels, creating it on first use.
  ///
  /// @param name a dotted name without the prefix or unit, such as `wal.sync`
  public LatencyHistogram latency(String name, String help, String... labels) {
    lock.lock();
    try {
      return histograms.computeIfAbsent(
          MeterName.of(name, help, labels), key -> new LatencyHistogram());
    } finally {
      lock.unlock();
    }
  }

  /// Returns the histogram of how long one kind of event loop makes its tasks wait.
  public LatencyHistogram loopDelay(String loop) {
    return latency(
        "event.loop.delay", "How late an event loop ran a task that was due.", "loop", loop);
  }

  /// Registers a gauge that reads `value` on each scrape. A gauge with the same name and labels
  /// replaces the earlier one, as when a component is reopened. Gauges of different nodes coexist.
  ///
  /// @param value called from any thread; must not block
  public void gauge(String name, String help, DoubleSupplier value, String... labels) {
    lock.lock();
    try {
      List<String> all = new ArrayList<>(gaugeLabels);
      all.addAll(List.of(labels));
      gauges.put(MeterName.of(name, help, all.toArray(new String[0])), value);
    } finally {
      lock.unlock();
    }
  }

  /// Registers a source of metrics whose series come and go. It must limit their number itself.
  ///
  /// @param name identifies the source; a source with the same name is replaced
  /// @param collector called on each scrape, from any thread; must not block
  public void collect(String name, Supplier<List<Metric>> collector) {
    lock.lock();
    try {
      collectors.put(name, collector);
    } finally {
      lock.unlock();
    }
  }

  /// Renders all metrics in the Prometheus text format (version 0.0.4). This takes milliseconds, or
  /// hundreds of milliseconds the first time, so do not call it on an event loop.
  public String scrape() {
    return expose(Exposition::scrape);
  }

  /// Returns the current values of all metrics. Takes as long as [#scrape].
  public List<Metric> metrics() {
    return expose(Exposition::metrics);
  }

  private <T> T expose(Function<Exposition, T> format) {
    lock.lock();
    try {
      if (exposition == null) {
        exposition = new Exposition(this);
      }
      return format.apply(exposition);
    } finally {
      lock.unlock();
    }
  }

  Map<String, Supplier<List<Metric>>> collectors() {
    return collectors;
  }

  Map<String, OperationMeter> operations() {
    return operations;
  }

  Map<MeterName, Counter> counters() {
    return counters;
  }

  Map<MeterName, DoubleSupplier> gauges() {
    return gauges;
  }

  Map<MeterName, LatencyHistogram> histograms() {
    return histograms;
  }

  /// The identity of a meter. Equality depends on the name and labels, but not on the help text.
  ///
  /// @param labels alternating keys and values
  record MeterName(String name, List<String> labels, String help) {
    static MeterName of(String name, String help, String... labels) {
      if (labels.length % 2 != 0) {
        throw new IllegalArgumentException("a label of " + name + " has no value");
      }
      return new MeterName(name, List.of(labels), help);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof MeterName that
          && name.equals(that.name)
          && labels.equals(that.labels);
    }

    @Override
    public int hashCode() {
      return 31 * name.hashCode() + labels.hashCode();
    }
  }
}
