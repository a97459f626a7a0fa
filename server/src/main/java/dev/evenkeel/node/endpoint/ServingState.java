package dev.evenkeel.node.endpoint;

import dev.evenkeel.control.status.HealthMonitor;
import dev.evenkeel.control.status.RegionHealth;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.frontend.api.Origin;
import dev.evenkeel.frontend.http.Health;
import dev.evenkeel.frontend.http.NodeState;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Backs the `GET /health`, `GET /status` and `POST /ttl/sweep` endpoints.
public final class ServingState implements NodeState {
  private static final System.Logger LOGGER = System.getLogger(ServingState.class.getName());

  private final RegionStatus region;
  private final HealthMonitor monitor;
  private final Database database;
  private final ConsoleCalls console;
  private final CompletableFuture<Optional<String>> stopped;
  private final BooleanSupplier hasAccessKeys;

  /// @param stopped completes when the node stops, with the reason if it has failed
  public ServingState(
      RegionStatus region,
      HealthMonitor monitor,
      Database database,
      boolean isMonitoringPrivate,
      boolean hasTestControls,
      CompletableFuture<Optional<String>> stopped,
      BooleanSupplier hasAccessKeys) {
    this.stopped = stopped;
    this.hasAccessKeys = hasAccessKeys;
    this.region = region;
    this.monitor = monitor;
    this.database = database;
    this.console =
        new ConsoleCalls(
            database.iam().authorizer(),
            database.deletedTables(),
            isMonitoringPrivate,
            hasTestControls,
            () -> region.summaryJson(database.verdicts().recent()));
  }

  /// Returns this node's health, which is separate from the region's. An isolated node still serves
  /// eventually consistent reads. A router-only node that reaches few leaders reports itself as
  /// unhealthy.
  @Override
  public Health health() {
    RegionHealth.Report report = monitor.latest();
    return stopped.isDone() ? stopping() : new Health(report.serves(), report.details());
  }

  @Override
  public void checkReadiness(Consumer<Health> done) {
    if (stopped.isDone()) {
      done.accept(stopping());
    } else if (database.nodes().peers().isWarmingUp()) {
      done.accept(new Health(false, Map.of("reason", "warming up")));
    } else {
      database.readiness().check(done);
    }
  }

  @Override
  public Health redundancy(boolean isOfNode) {
    if (stopped.isDone()) {
      return stopping();
    }
    return (isOfNode
            ? database.updateReadiness().obstacle()
            : database.verdicts().recent().whyNotRedundant())
        .map(reason -> new Health(false, Map.of("reason", reason)))
        .orElse(Health.READY);
  }

  @Override
  public long commitNanos() {
    return database.nodes().peers().commitNanos();
  }

  @Override
  public boolean isShared() {
    return database.nodes().stream().anyMatch(each -> each.limits().isShared());
  }

  @Override
  public String status() {
    return region.json(database.verdicts().fresh(), database.compareSettings());
  }

  @Override
  public byte[] serveConsole(String name, Origin origin, byte[] body) {
    return console.serve(name, origin, body);
  }

  @Override
  public long sweep(String table) {
    // This endpoint is unauthenticated and a sweep is expensive.
    if (hasAccessKeys.getAsBoolean()) {
      throw ApiException.of(
          ApiException.Kind.ACCESS_DENIED,
          "manual TTL sweeps are disabled on a node with access keys");
    }
    return database.sweep(table);
  }

  private Health stopping() {
    return new Health(false, Map.of("reason", stopped.join().orElse("stopping")));
  }

  /// Starts evaluating the region's health, and logs each change.
  public static HealthMonitor startMonitor(
      RegionStatus status,
      Database database,
      RealEnvironment environment,
      TaskRunner runner,
      Telemetry telemetry) {
    HealthMonitor monitor =
        new HealthMonitor(
            () -> status.health().report(database.verdicts().recent()),
            problem -> LOGGER.log(System.Logger.Level.WARNING, problem),
            recovery -> LOGGER.log(System.Logger.Level.INFO, recovery));

    environment
        .tasks()
        .fork(
            "first-health-check",
            () -> {
              monitor.runOnce();
              runner.start(
                  BackgroundTask.every(
                      "health-monitor", HealthMonitor.POLL_INTERVAL, monitor::runOnce));
            });
    status.registerGauges(telemetry);
    telemetry.gauge(
        "region.sound",
        "1 if the region's health verdict is sound, else 0.",
        () -> monitor.isHealthy() ? 1 : 0);
    return monitor;
  }
}
