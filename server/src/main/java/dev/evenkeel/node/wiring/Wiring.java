package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.CatalogueWatch;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.message.JobMessage;
import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.cluster.message.UpgradeMessage;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.backups.ScheduleRunner;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.jobs.JobOperations;
import dev.evenkeel.control.jobs.NodeProgress;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.monitor.Monitoring;
import dev.evenkeel.control.status.ArchiveAdmin;
import dev.evenkeel.control.status.DisasterStatus;
import dev.evenkeel.control.status.EncryptionStatus;
import dev.evenkeel.control.status.LimitWarnings;
import dev.evenkeel.control.status.Readiness;
import dev.evenkeel.control.status.ScrubStatus;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.control.trigger.api.TriggerOperations;
import dev.evenkeel.control.upgrade.UpgradeService;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.admin.ListHotKeys;
import dev.evenkeel.frontend.api.admin.ScrubOperations;
import dev.evenkeel.frontend.api.admin.Upgrades;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.replica.ReplicaAutoScaling;
import dev.evenkeel.frontend.api.scaling.ScalingOperations;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.frontend.iam.PolicyWarnings;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.service.backup.RestoreJobs;
import dev.evenkeel.service.expiry.TableSweep;
import dev.evenkeel.service.index.BackfillJobs;
import dev.evenkeel.service.index.IndexOptions;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.transaction.TransactionService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Constructs and starts the features of a [Database], each after those that it needs.
final class Wiring {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());

  private final Foundation base;
  private final ScrubWiring scrubbing;
  private final @Nullable ArchiveWiring archiving;
  private final Autoadmin autoadmin;
  private final IamStore identities;
  private final Iam iam;
  private final Triggers triggers;
  private final BackupWiring backups;
  private final ApiWiring api;

  Wiring(Foundation base) throws IOException {
    this.base = base;
    ScrubStore scrubs = new ScrubStore(base.system, base.catalogue);
    this.scrubbing = new ScrubWiring(base, scrubs);
    this.identities = new IamStore(base.system, base.catalogue.iam(), base.refresher);
    this.iam = AccessWiring.iam(base.environment, base.region, base.options, identities, base.room);

    ArchiveWiring.@Nullable Options archive = base.options.archive();
    this.archiving = archive == null ? null : new ArchiveWiring(base, archive, scrubs);
    this.autoadmin =
        new Autoadmin(
            new Autoadmin.Setup(
                base.environment,
                base.region,
                base.router,
                base.system,
                base.startupState.tombstones(),
                scrubs,
                base.live.follow(CapacitySettings.PARTITION_MAX),
                base.options.retention(),
                base.isMultiProcess,
                archiving == null ? null : archiving::awaitEnd,
                base.testing::holds));
    this.triggers =
        TriggerWiring.triggers(
            base, autoadmin, archiving == null ? Bucket.Resolver.NONE : archiving.buckets());
    this.backups = new BackupWiring(base, archiving, autoadmin, triggers);
    this.api = new ApiWiring(base, autoadmin, triggers, iam);
  }

  Database start() throws IOException {
    NodeRegistry nodeRegistry = followRegion();
    Upgrades upgrades = followVersion(nodeRegistry);
    PolicyWarnings.of(base.catalogue)
        .forEach(each -> LOGGER.log(System.Logger.Level.WARNING, each));
    Propagator propagator = newPropagator();
    IndexWait indexWait = api.newIndexWait(propagator);
    startPartitionTasks(propagator, nodeRegistry);
    TransactionService transactions = startTransactions();
    AdmissionWiring limits = new AdmissionWiring(base.environment, base.nodes, base.catalogue);
    TableAdmission admission = limits.start(base.runner, base::enforces, base.options.telemetry());
    TableService tables = api.newTableService();
    GlobalWiring global = new GlobalWiring(base, tables, autoadmin.scalingStore(), admission);
    global.start(base.nodes, base.runner, base.lifecycle);
    ScrubStatus scrub = scrubbing.newStatus();
    ScheduleRunner schedules = backups.startSchedules(tables);
    RegionFleet fleet = newFleet(nodeRegistry, scrub, schedules);
    if (base.isMultiProcess && base.storesReplicas()) {
      base.runner.start(fleet.permitTask());
    }
    ItemService items = api.newItemService(admission, indexWait);
    DisasterStatus disaster = backups.startArchive(schedules, admission);
    base.lifecycle.add(triggers).start(base.runner, base.testing::transitionTime);
    scrubbing.start(autoadmin, propagator, fleet, archiving);

    Monitoring monitoring =
        MonitoringWiring.startMonitors(
            base,
            admission,
            fleet,
            new OperationalRules(
                base.region,
                scrub::problems,
                disaster.archive()::problems,
                List.of(
                    global.status()::symptoms,
                    triggers::symptoms,
                    schedules::symptoms,
                    base.retention.clock()::symptoms)));

    List<Operation> admin =
        adminOperations(
            fleet, upgrades, disaster, propagator, monitoring, global, tables, schedules);
    List<Operation> control = controlOperations(tables, global, admin, admission);
    Dispatcher dispatcher =
        api.dispatcher(control, tables, items, transactions, admission, monitoring);
    return new Database(
        base.lifecycle,
        base.nodes,
        dispatcher,
        new TableSweep(base.catalogue, base.router, base.environment),
        propagator,
        fleet,
        disaster,
        backups.guard(),
        backups.deletedTables(),
        scrub,
        new Readiness(base.environment, base.catalogue, base.router),
        upgrades,
        base.catalogue,
        limitWarnings(),
        monitoring,
        iam,
        global.tables(),
        new EncryptionStatus(
            base.options.encryption(), base.catalogue, base.options.endpoint().requiresAccessKey()),
        base.scheduler.crashes(),
        base.settings.survey(),
        () -> base.testing.onInitialized(limits));
  }

  private LimitWarnings limitWarnings() {
    return new LimitWarnings(
        base.catalogue, base.live.follow(CapacitySettings.TABLES_MAX), base.room::problems);
  }

  private TransactionService startTransactions() {
    TransactionService transactions =
        TransactionService.of(
            base.environment,
            base.nodes::trustedTime,
            base.options.telemetry(),
            () -> base.nodes.stream().flatMap(node -> node.needingMaintenance().stream()),
            base.router,
            base.catalogue::ledger,
            base.refresher::isGroup,
            () -> base.startupState.version().allows(Feature.OVERLAPPED_BEGIN));
    transactions.start(base.runner);
    return transactions;
  }

  private Propagator newPropagator() {
    return new Propagator(
        base.environment,
        base.scheduler,
        base.nodes,
        base.router,
        base.catalogue,
        IndexOptions.DEFAULT
            .within(base.options.log().batchBytesMax())
            .withReadsWaiting(base.options.indexWait()),
        base.testing.indexDelays(),
        base.options.telemetry());
  }

  private RegionFleet newFleet(
      NodeRegistry nodeRegistry, ScrubStatus scrub, ScheduleRunner schedules) {
    return new RegionFleet(
        base.environment,
        base.region,
        base.router,
        base.replicas,
        base.system,
        nodeRegistry,
        autoadmin,
        List.of(
            autoadmin.jobs(),
            new RestoreJobs(base.catalogue),
            new BackfillJobs(base.catalogue),
            autoadmin.splits(),
            autoadmin.backups(),
            backups.transfers(),
            scrub),
        backups.restorer(identities, schedules));
  }

  /// Starts tracking catalogue changes made by other processes and the region's node list.
  private NodeRegistry followRegion() {
    base.nodes.routeService().setCataloguePositionSource(base.refresher::latestPosition);
    // A request may have chosen its partition from a view that predates a split. If the parent has
    // been dropped since, no replica redirects the request, so its retries follow the catalogue.
    base.catalogue.onSplit(base.replicas::onSplit);
    if (base.isMultiProcess) {
      base.runner.start(
          new CatalogueWatch(base.region::watchSystemReplica, base.catalogue, base.refresher)
              .task());
    }
    int number = NodeIdentity.node(base.nodes.self());
    NodeRegistry nodeRegistry =
        new NodeRegistry(base.system, base.zones, number, autoadmin.jobs()::all);
    if (base.zones.mayGrow()) {
      base.runner.start(nodeRegistry.task());
    }
    return nodeRegistry;
  }

  private Upgrades followVersion(NodeRegistry nodeRegistry) {
    UpgradeService service =
        new UpgradeService(
            base.environment.tasks(),
            base.region,
            nodeRegistry,
            base.startupState.version(),
            base.options.affiliation());
    base.nodes.first().dispatcher().register(UpgradeMessage.class, service);
    base.runner.start(service.task());
    return service;
  }

  /// Starts the tasks for global indexes, streams, autoadmin and TTL. Nothing may write items
  /// before this returns, because the partitions may still be in the previous epoch.
  private void startPartitionTasks(Propagator propagator, NodeRegistry nodeRegistry)
      throws IOException {
    var shardLifetime = SettingsWiring.shardLifetime(base.live, base::isForDevelopment);
    List<Predicate<StorageReplica>> isConsumed =
        base.retention.start(base.runner, propagator, base.options.retention(), shardLifetime);
    if (base.storesReplicas()) {
      autoadmin.start(base.runner, nodeRegistry, isConsumed);
    }
    base.gate.awaitPartitions();
    base.runner.start(base.gate.task());
    var ttlDelay = base.live.follow(CapacitySettings.TTL_DELAY);
    base.retention.startExpiry(
        base.runner, base.router, base.scheduler, ttlDelay, base.testing, base::isForDevelopment);
  }

  private List<Operation> controlOperations(
      TableService tables, GlobalWiring global, List<Operation> admin, TableAdmission admission) {
    Tasks tasks = base.environment.tasks();
    PolicyRules policies = new PolicyRules(iam.authorizer());
    List<Operation> control = new ArrayList<>();
    control.addAll(
        TableOperations.of(
            tables,
            base.options.endpoint(),
            policies,
            global.coordination(),
            base.startupState.enforces()));
    control.addAll(
        ReplicaAutoScaling.operations(tables.tables(), global.tables().scaling(), tasks));
    control.addAll(backups.operations(tables, policies));
    control.addAll(TriggerOperations.of(triggers, iam.authorizer(), tables));
    control.addAll(
        ScalingOperations.of(
            base.environment, base.catalogue, autoadmin.scalingStore(), base.arns));
    control.addAll(admin);
    LongFunction<List<KeyUsage>> hot =
        AdmissionWiring.hotKeys(admission, base.nodes, base.isMultiProcess);
    control.add(Operation.onVirtualThread(new ListHotKeys(base.catalogue, hot), tasks));
    return control;
  }

  private List<Operation> adminOperations(
      RegionFleet fleet,
      Upgrades upgrades,
      DisasterStatus disaster,
      Propagator propagator,
      Monitoring monitoring,
      GlobalWiring global,
      TableService tables,
      ScheduleRunner schedules) {
    Clock time = base.nodes.peers().time();
    NodeProgress progress =
        new NodeProgress(base.region, base.scheduler, propagator, base.environment.tasks());
    base.nodes.first().dispatcher().register(JobMessage.class, progress);
    return AdminOperations.of(
        base.environment,
        base.catalogue,
        base.router,
        group -> base.replicas.place(group, base.zones),
        autoadmin.splits()::plan,
        fleet,
        upgrades,
        new ArchiveAdmin(backups.guard(), base.startupState.archiveRecords(), disaster),
        new ScrubOperations(scrubbing.scrubs(), base.catalogue, base.zones, time),
        Stream.of(
                new JobOperations(fleet, progress, base.paces, autoadmin.backups(), base.replicas)
                    .all(),
                backups.adminOperations(tables, schedules),
                monitoring.operations(),
                base.settings.all(),
                base.retention.clock().all(),
                iam.adminOperations(global::pairingSecrets),
                global.adminOperations())
            .flatMap(List::stream)
            .toList());
  }

  static void unexpected(String operation, Throwable cause) {
    LOGGER.log(System.Logger.Level.ERROR, "unexpected failure in " + operation, cause);
  }
}
