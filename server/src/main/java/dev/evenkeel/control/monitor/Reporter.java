package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.control.activity.ActivitySampler;
import dev.evenkeel.control.availability.ClientPaths;
import dev.evenkeel.control.availability.LocalCounts;
import dev.evenkeel.control.availability.TableMetrics;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.ProcessReport;
import dev.evenkeel.data.monitoring.Series;
import dev.evenkeel.data.monitoring.Source;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.telemetry.Release;
import dev.evenkeel.platform.telemetry.RequestMeter;
import dev.evenkeel.platform.telemetry.RequestMeters;
import dev.evenkeel.platform.telemetry.Tally;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Collects this process's counts and problems, and sends them to the monitors. Thread-safe.
final class Reporter {
  /// Short, because a process has only seconds to shut down.
  private static final Duration LAST_TIMEOUT = Duration.ofMillis(200);

  private final RegionView region;
  private final ActivitySampler sampler;
  private final Monitors monitors;
  private final RequestMeters meters;
  private final TableMetrics metrics;
  private final Clock time;
  private final long run;
  private final LocalCounts counts;
  private final ClientPaths paths;
  private final List<Supplier<List<Symptom>>> checks = new CopyOnWriteArrayList<>();
  private volatile Supplier<@Nullable ClientEndpoint> endpoint = () -> null;

  Reporter(
      RegionView region,
      Monitors monitors,
      RequestMeters meters,
      TableMetrics metrics,
      ActivitySampler sampler,
      RandomGenerator random) {
    this.sampler = sampler;
    this.region = region;
    this.monitors = monitors;
    this.meters = meters;
    this.metrics = metrics;
    this.time = region.peers().time();
    this.run = random.nextLong();
    this.counts =
        new LocalCounts(
            name(), time, random, region.localNodes().first().environment().memory().heap());
    this.paths = new ClientPaths(time);
  }

  /// Returns this process's name in reports and alarms.
  String name() {
    return name(region, region.localNodes().self());
  }

  static String name(RegionView region, long node) {
    return (region.zones().of(node).isEmpty() ? "router " : "node ") + NodeIdentity.node(node);
  }

  ClientPaths paths() {
    return paths;
  }

  void addCheck(Supplier<List<Symptom>> check) {
    checks.add(check);
  }

  void setEndpoint(Supplier<@Nullable ClientEndpoint> source) {
    endpoint = source;
  }

  /// @param millis when the requests ended, on the region clock
  void add(long millis, Series series, Tally tally) {
    counts.add(millis, series, tally);
    metrics.add(series, tally);
  }

  /// Moves the requests that this process has served since the last call into the current window.
  void drainMeters() {
    long now = time.wallMillis();
    Catalogue catalogue = region.catalogue();
    for (String table : meters.names()) {
      for (boolean isWrite : new boolean[] {false, true}) {
        Series series = new Series(table, Source.SERVER, isWrite);
        RequestMeter meter = meters.of(table, isWrite);
        Tally tally = meter.drain();
        long halves = meter.drainConsumed();
        if (!tally.equals(Tally.NONE)) {
          add(now, series, tally);
        }
        if (table.equals(Series.REGION)) {
          sampler.add(isWrite, tally);
        }
        if (halves > 0 && !InternalTable.isName(table)) {
          metrics.addConsumed(series, halves);
        }
      }
      if (catalogue.find(table) == null) {
        meters.remove(table);
      }
    }
    metrics.retain(table -> catalogue.find(table) != null);
  }

  /// Sends a report. Blocks.
  void report() {
    drainMeters();
    List<Symptom> symptoms = checks.stream().flatMap(check -> check.get().stream()).toList();
    ProcessReport report =
        new ProcessReport(
            run,
            endpoint.get(),
            counts.take(false),
            paths.paths(),
            paths.canaries(),
            symptoms,
            name(),
            Release.CURRENT.number(),
            sampler.sample());
    for (AvailabilityMessage response :
        monitors.callAll(new AvailabilityMessage.ReportCounts(report))) {
      if (response instanceof AvailabilityMessage.Received(var stored)) {
        counts.acknowledge(new HashSet<>(stored));
      }
    }
  }

  /// Sends the final counts of a process that is stopping, and withdraws its endpoint. Blocks.
  void reportLast() {
    drainMeters();
    ProcessReport report =
        new ProcessReport(
            run,
            null,
            counts.take(true),
            List.of(),
            paths.canaries(),
            List.of(),
            name(),
            Release.CURRENT.number(),
            List.of());
    monitors.call(monitors.current(), new AvailabilityMessage.ReportCounts(report), LAST_TIMEOUT);
  }
}
