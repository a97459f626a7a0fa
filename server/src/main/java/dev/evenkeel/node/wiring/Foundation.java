package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.catalogue.JobPaceStore;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.epoch.EpochContext;
import dev.evenkeel.control.epoch.EpochGate;
import dev.evenkeel.control.jobs.JobConditions;
import dev.evenkeel.control.membership.ClientTraffic;
import dev.evenkeel.control.membership.Hosts;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.memory.HeapLimits;
import dev.evenkeel.control.settings.SettingOperations;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.node.wiring.Database.Options;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.vector.VectorMemory;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The components on which every feature is built: the storage nodes, the router, the catalogue and
/// the threads for background work.
final class Foundation {
  final Environment environment;
  final LocalNodes nodes;
  final Zones zones;
  final Options options;
  final LiveSettings live;
  final Arns arns;

  /// Whether the region spans several processes.
  final boolean isMultiProcess;

  final RegionReplicas replicas;
  final RequestRouter router;
  final SystemPartition system;
  final StartupState startupState;
  final RetentionWiring retention;
  final Catalogue catalogue;
  final RegionView region;
  final Hosts hosts;
  final TransferStore transfers;
  final EpochGate gate;
  final Heap heap;
  final HeapLimits room;
  final CatalogueRefresher refresher;
  final TestWiring testing;
  final Lifecycle lifecycle;
  final TaskRunner runner;
  final SettingOperations settings;
  final JobPaceStore paces;
  final BackgroundScheduler scheduler;

  /// Blocks until the system partition responds, and the cluster is not a stopped copy.
  ///
  /// @param lifecycle takes ownership of everything that is started
  Foundation(
      Environment environment, LocalNodes nodes, Zones zones, Options options, Lifecycle lifecycle)
      throws IOException {
    this.environment = environment;
    this.nodes = nodes;
    this.zones = zones;
    this.options = options;
    this.arns = new Arns(options.region());
    this.isMultiProcess = zones.mayGrow() || nodes.size() < zones.zones().size();
    this.replicas = new RegionReplicas(nodes, zones);
    this.router = new RequestRouter(environment, options.telemetry(), replicas);
    this.system = new SystemPartition(router, nodes.routeService()::catalogueUpdates);
    this.startupState =
        StartupState.await(environment, nodes, zones, system, options, isMultiProcess);
    this.live = options.settings();
    this.retention = new RetentionWiring(environment, options.telemetry(), nodes, startupState);
    this.catalogue = startupState.catalogue();
    this.testing = new TestWiring(environment, catalogue, nodes, options);
    this.region = new RegionView(nodes, zones, catalogue);
    this.hosts = new Hosts(region, system, startupState.history());
    this.transfers = new TransferStore(system, options.retention().tokens(), nodes::trustedTime);
    this.gate = passGate();
    this.lifecycle = lifecycle;
    this.heap = environment.memory().heap();
    this.room = HeapLimits.start(region, system, heap, lifecycle);
    this.runner =
        lifecycle.add(new TaskRunner(environment, options.telemetry(), region::isSystemLeader));
    this.settings = SettingsWiring.start(environment, region, startupState, options, runner);
    // In single-process mode, only the storage nodes have a real disk.
    CrashGuard crashes =
        CrashGuard.open(
            nodes.first().environment().disk(), environment.clock(), options.crashPauses());
    this.paces = new JobPaceStore(system, catalogue, nodes.peers().time(), crashes::resume);
    this.scheduler = startScheduler(crashes);
    VectorMemory vectors =
        lifecycle.add(
            new VectorMemory(environment, options.telemetry(), scheduler, options.vectors()));
    nodes.forEach(node -> node.shareWith(scheduler, vectors));
    this.refresher = new CatalogueRefresher(environment, catalogue);
  }

  private EpochGate passGate() throws IOException {
    ArchiveWiring.@Nullable Options archive = options.archive();
    EpochGate passed =
        new EpochGate(
            new EpochContext(
                environment,
                options.epoch(),
                region,
                system,
                startupState.history(),
                hosts,
                transfers,
                archive != null && archive.log().archivesAll() ? archive.objects() : null,
                isMultiProcess));
    passed.pass(() -> {
      catalogue.refresh();
      startupState.archiveRecords().refresh();
    });
    return passed;
  }

  private BackgroundScheduler startScheduler(CrashGuard crashes) {
    runner.start(crashes.task());
    runner.start(paces.task());
    ClientTraffic traffic = new ClientTraffic(environment.clock(), nodes, catalogue);
    return lifecycle.add(
        new BackgroundScheduler(
            environment, options.telemetry(), new JobConditions(traffic, nodes, paces), crashes));
  }

  boolean isForDevelopment() {
    return !isMultiProcess && !options.endpoint().requiresAccessKey().getAsBoolean();
  }

  boolean enforces() {
    return startupState.enforces() && !testing.isSuspended();
  }

  /// Whether this process stores replicas. A router-only process belongs to no replica zone.
  boolean storesReplicas() {
    return nodes.stream().anyMatch(node -> !zones.of(node.self()).isEmpty());
  }
}
