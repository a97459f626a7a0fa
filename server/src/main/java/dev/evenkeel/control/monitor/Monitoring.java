package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.cluster.message.MessageHandler;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.cluster.message.SlowRequestMessage;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.activity.ActivitySampler;
import dev.evenkeel.control.activity.EventDetector;
import dev.evenkeel.control.alarm.AlarmBook;
import dev.evenkeel.control.alarm.AlarmDelivery;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.availability.History;
import dev.evenkeel.control.availability.InternalTables;
import dev.evenkeel.control.availability.LiveReports;
import dev.evenkeel.control.availability.TableMetrics;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.slow.DescribeSlowRequests;
import dev.evenkeel.control.slow.RequestRecorder;
import dev.evenkeel.control.slow.SlowRequestCollector;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.monitoring.ActivityCounters;
import dev.evenkeel.data.monitoring.AlarmKind;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.admin.AdminOperation;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.platform.telemetry.RequestMeters;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assembles and starts availability measurement and alarms in one process.
public final class Monitoring implements AutoCloseable {
  /// How long a stopping single-process region waits for its last counts to be stored.
  private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

  private final Setup setup;
  private final RegionView region;
  private final Monitors monitors;
  private final LiveReports live;
  private final History history;
  private final HistoryKeeper keeper;
  private final AlarmBook book;
  private final TableMetrics metrics;
  private final CanaryTable canaryTable;
  private final Reporter reporter;
  private final Monitor monitor;
  private final BackgroundTask reporting;
  private final SlowRequestCollector slowRequests;

  /// @param slowRequest a data request that takes this long is slow
  /// @param meters the meters of the requests that this process serves
  public record Setup(
      Environment environment,
      Telemetry telemetry,
      Supplier<MonitoringOptions> options,
      Supplier<Duration> slowRequest,
      RetentionLimits retention,
      RegionView region,
      RegionReplicas replicas,
      RequestRouter router,
      SystemTable items,
      ClusterVersion version,
      Arns arns,
      RequestMeters meters,
      ActivityCounters activity,
      boolean isMultiProcess) {}

  public Monitoring(Setup setup) {
    this.setup = setup;
    this.region = setup.region;
    Clock time = region.peers().time();
    InternalTables tables = new InternalTables(region.catalogue(), setup.arns, time);
    this.monitors = new Monitors(region.localNodes(), region.zones(), this::respondLocally);
    this.live = new LiveReports(time, setup.retention);
    this.history =
        new History(
            tables,
            setup.router,
            setup.environment.tasks(),
            setup.telemetry.bugs(),
            () -> setup.retention.period(setup.options.get().retention()));
    this.keeper = new HistoryKeeper(region, history, live, setup.isMultiProcess);
    this.book = new AlarmBook(setup.items, setup.retention.counts().resolvedAlarms());
    this.metrics = new TableMetrics(setup.options.get().tableLabelsMax());
    this.canaryTable = new CanaryTable(tables, region.zones(), setup.replicas);
    this.reporter =
        new Reporter(
            region,
            monitors,
            setup.meters,
            metrics,
            new ActivitySampler(region, setup.activity),
            setup.environment.entropy().stream("availability"));
    this.monitor =
        new Monitor(region, monitors, setup.options, live, keeper, book, setup.retention);
    this.reporting = task("availability-reporter", reporter::report);
    this.slowRequests =
        new SlowRequestCollector(
            region,
            new RequestRecorder(
                region.localNodes(),
                setup.environment.clock(),
                setup.telemetry,
                setup.slowRequest,
                setup.retention.counts().slowRequests()),
            setup.environment.tasks());
  }

  public RequestRecorder requests() {
    return slowRequests.recorder();
  }

  private AvailabilityMessage respondLocally(AvailabilityMessage request) {
    return monitor.respond(region.localNodes().self(), request);
  }

  private static BackgroundTask task(String name, BackgroundTask.Body body) {
    return BackgroundTask.every(name, MonitoringOptions.INTERVAL, body);
  }

  /// Starts the tasks. Those that may wait for a quorum are separate from those that must not.
  ///
  /// @param health returns the operational symptoms; may block for a few seconds
  public void start(TaskRunner runner, Supplier<OperationalRules.Findings> health) {
    region.localNodes().first().dispatcher().register(AvailabilityMessage.class, new Handler());
    region.localNodes().first().dispatcher().register(SlowRequestMessage.class, slowRequests);
    runner.start(requests().task());
    setup.telemetry.collect("availability", this::collect);
    setup.telemetry.collect("round-trips", this::roundTrips);
    watch(runner);
    runner.start(reporting);
    EventDetector events = new EventDetector(region, setup.version, monitor.timeline());
    runner.start(
        task(
            "alarm-sharing",
            () -> {
              if (monitor.isMonitor()) {
                events.poll();
              }
              monitor.share();
            }));
    runner.start(
        task(
            "alarm-evaluation",
            () -> {
              if (monitor.isMonitor()) {
                monitor.evaluate(health.get());
              }
            }));
    runner.start(task("alarm-store", this::storeAlarms));
    runner.start(
        task(
            "availability-writer",
            () -> keeper.store(monitor.isEvaluating() || !setup.isMultiProcess)));
    runner.start(task("availability-reader", () -> keeper.load(monitor.watched())));
    runner.start(task("canary-table", this::maintainCanaryTable));
    AlarmDelivery delivery =
        new AlarmDelivery(book, monitor::isEvaluating, monitor::pending, region.peers().time());
    delivery.start(runner, setup.options.get().receivers());
  }

  private void storeAlarms() {
    if (monitor.isMonitor()) {
      book.store();
    }
  }

  private void maintainCanaryTable() {
    if (monitor.isEvaluating() && !live.canaries().isEmpty()) {
      canaryTable.maintain();
    }
  }

  private final class Handler implements MessageHandler<AvailabilityMessage> {
    @Override
    public void onRequest(long from, AvailabilityMessage request, Consumer<NodeMessage> respond) {
      // A report of many tables takes too long for a transport thread.
      setup
          .environment
          .tasks()
          .fork("monitor-request", () -> respond.accept(monitor.respond(from, request)));
    }
  }

  private List<Metric> collect() {
    reporter.drainMeters();
    SortedMap<String, Long> bytes = new TreeMap<>();
    for (StorageReplica replica : region.localNodes().replicas()) {
      @Nullable Table table = region.catalogue().owner(replica.partition().table());
      if (table != null
          && !table.isInternal()
          && table.id() == replica.partition().table()
          && replica.serves()
          && !replica.state().isSplit()) {
        bytes.merge(table.name(), replica.state().items().bytes(), Long::sum);
      }
    }
    return Stream.concat(
            metrics.collect(bytes).stream(),
            MonitorMetrics.of(monitor.view(List.of()), setup.options.get().receivers().get())
                .stream())
        .toList();
  }

  private List<Metric> roundTrips() {
    Metric metric =
        new Metric(
            "evenkeel_peer_round_trip_seconds",
            "The average round trip of heartbeats to a storage node in a recent second.",
            Metric.Type.GAUGE);
    region.localNodes().forEach(node -> node.peers().addRoundTrips(metric));
    Metric normal =
        new Metric(
            "evenkeel_zone_round_trip_seconds", "The setting zone-round-trip.", Metric.Type.GAUGE);
    normal.add(region.peers().zoneRoundTrip().toNanos() / 1e9);
    return List.of(metric, normal);
  }

  /// Returns the admin operations, which block.
  public List<AdminOperation> operations() {
    Clock time = region.peers().time();
    List<AdminOperation> all = new ArrayList<>(new AlarmOperations(monitors, time).all());
    all.addAll(
        new AvailabilityOperations(
                region, monitors, history, keeper, canaryTable, () -> setup.options.get().rules())
            .all());
    all.addAll(new LogLevelOperations(region, monitors).all());
    all.add(new TestAlarms(region, monitors).operation());
    all.add(new DescribeActivity(region, monitors).operation());
    all.add(new DescribeSlowRequests(slowRequests, setup.slowRequest).operation());
    all.add(new ReportObservations(reporter, region.catalogue(), time));
    return all;
  }

  /// Reports the runner's tasks that keep failing.
  public void watch(TaskRunner runner) {
    addCheck(process ->
        runner.failing().entrySet().stream()
            .map(each ->
                new Symptom(
                    AlarmKind.TASK_FAILING,
                    process + " " + each.getKey(),
                    "the task " + each.getKey() + " keeps failing on " + process,
                    each.getValue()))
            .toList());
  }

  /// Adds a source of symptoms that only this process can detect.
  ///
  /// @param check receives this process's name, such as `node 2`
  public void addCheck(Function<String, List<Symptom>> check) {
    reporter.addCheck(() -> check.apply(reporter.name()));
  }

  /// Announces the endpoint of this process to canaries.
  public void announce(Supplier<@Nullable ClientEndpoint> endpoint) {
    reporter.setEndpoint(endpoint);
  }

  /// Whether this process should run its zone's canary: it is the first reachable node of the zone,
  /// in a cluster of several nodes.
  public boolean runsCanary() {
    long self = region.localNodes().self();
    Zones zones = region.zones();
    return setup.isMultiProcess
        && zones.zones().size() > 1
        && monitors.candidates().stream()
            .filter(node -> zones.of(node).equals(zones.of(self)))
            .findFirst()
            .equals(Optional.of(self));
  }

  /// Whether other nodes serve enough clients to notice a cold process. Otherwise, as after an
  /// outage, a process should be ready as early as possible.
  public boolean needsWarmUp() {
    return canaryTable.find() != null
        && region.connected().stream()
            .anyMatch(peer -> !region.peers().status(peer).report().busy().isEmpty());
  }

  /// Requests that this node lead one of the canary table's partitions, if it has a replica.
  public void requestCanaryLeadership() {
    @Nullable Table table = canaryTable.find();
    long self = region.localNodes().self();
    region.localNodes().replicas().stream()
        .filter(each -> table != null && each.partition().table() == table.id())
        .filter(each -> each.leader() != 0 && each.configuration().isStorage(self))
        .min(Comparator.comparingLong(StorageReplica::group))
        .filter(each -> each.leader() != self)
        .ifPresent(each ->
            region
                .peers()
                .requestMove(
                    each.leader(),
                    new PlacementMessage.Move(
                        each.group(), each.configuration().generation(), 0, self)));
  }

  /// Sends the last counts, so that a planned stop leaves no window incomplete.
  @Override
  public void close() {
    requests().close();
    reporting.stop();
    reporter.reportLast();
    if (setup.isMultiProcess) {
      return;
    }
    Tasks tasks = setup.environment.tasks();
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(CLOSE_TIMEOUT, () -> done.complete(false));
    tasks.fork("availability-flush", () -> done.complete(flush()));
    done.join();
    timer.cancel();
  }

  private boolean flush() {
    try {
      keeper.store(true);
      storeAlarms();
      return true;
    } catch (IOException | ApiException _) {
      // The report will show the window as incomplete.
      return false;
    }
  }
}
