package dev.evenkeel.node;

import dev.evenkeel.config.MemberSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.node.topology.Topology;
import dev.evenkeel.node.wiring.MonitoringWiring;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.tools.push.OtlpExporter;
import dev.evenkeel.tools.push.OutageAlarm;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reports a process that waits for its cluster, in the log, in a metric and with an alarm. The
/// regular monitoring starts only once the catalogue has responded. This class has its own thread,
/// because a joining node waits before its environment is available.
final class StartupWatch implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(StartupWatch.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  private static final int POLLS_PER_EXPORT = 10;

  private final Topology topology;
  private final Telemetry telemetry;
  private final String process;
  private final OutageAlarm alarm;
  private final @Nullable OtlpExporter exporter;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasStarted;

  /// What the process waits for after it has found a quorum, or an empty string.
  private volatile String awaited = "";

  StartupWatch(
      Settings settings, AlarmReceivers receivers, Topology topology, Telemetry telemetry) {
    @Nullable MemberSettings member = settings.member();
    int node = member == null ? 1 : member.number();
    this.topology = topology;
    this.telemetry = telemetry;
    this.process = (settings.isRouterOnly() ? "router " : "node ") + node;
    this.alarm =
        new OutageAlarm(receivers.webhook(), receivers.alertmanagers(), StartupWatch::warn);
    this.exporter = MonitoringWiring.exporter(settings, node);
  }

  void start() {
    telemetry.gauge(
        "starting",
        "1 while the process is starting or waiting for a quorum, else 0.",
        () -> hasStarted ? 0 : 1);
    Thread.ofVirtual().name("startup-watch").start(this::run);
  }

  /// Signals that the process serves requests. The thread ends once it has resolved its alarm.
  void started() {
    hasStarted = true;
  }

  void onWait(String reason) {
    awaited = reason;
  }

  /// Describes what the start is waiting for. Thread-safe, and does not block.
  Optional<String> waitingFor() {
    return Optional.of(awaited).filter(reason -> !reason.isEmpty()).or(topology::waitingFor);
  }

  private void run() {
    Optional<String> logged = Optional.empty();
    for (int polls = 1; pause(); polls++) {
      boolean isOver = hasStarted;
      Optional<String> reason = waitingFor();
      if (!reason.equals(logged)) {
        reason.ifPresent(text -> LOGGER.log(System.Logger.Level.INFO, text));
        logged = reason;
      }
      if (alarm.update(reason.map(this::symptom).orElse(null), RealEnvironment.CLOCK.wallMillis())
          && isOver) {
        return;
      }
      if (exporter != null && !isOver && polls % POLLS_PER_EXPORT == 0) {
        try {
          exporter.export(telemetry.metrics(), Instant.now());
        } catch (IOException e) {
          warn("cannot export the metrics: " + e.getMessage());
        }
      }
    }
  }

  private Symptom symptom(String reason) {
    return new Symptom(
        AlarmKind.REGION_UNAVAILABLE,
        process,
        process + " has been waiting for its cluster since its start, and serves no requests",
        reason);
  }

  /// Returns false if the node has been closed.
  private boolean pause() {
    try {
      return !closed.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void warn(String message) {
    LOGGER.log(System.Logger.Level.WARNING, message);
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
