package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.CatalogueRefresher;
import dev.evenkeel.cluster.catalogue.CatalogueWatch;
import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.JobPaceStore;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.message.ArchiveProgress;
import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.cluster.message.JobMessage;
import dev.evenkeel.cluster.message.KeyUsage;
import dev.evenkeel.cluster.message.UpgradeMessage;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.backups.ExpiredDataOperations;
import dev.evenkeel.control.backups.RestoreFromSource;
import dev.evenkeel.control.backups.ScheduleOperations;
import dev.evenkeel.control.backups.ScheduleRunner;
import dev.evenkeel.control.backups.TimelineDeletion;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.fleet.RestoredKeys;
import dev.evenkeel.control.jobs.CrashPauses;
import dev.evenkeel.control.jobs.JobConditions;
import dev.evenkeel.control.jobs.JobOperations;
import dev.evenkeel.control.jobs.NodeProgress;
import dev.evenkeel.control.membership.ClientTraffic;
import dev.evenkeel.control.membership.NodeRegistry;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.memory.HeapAlarm;
import dev.evenkeel.control.memory.HeapLimits;
import dev.evenkeel.control.monitor.Monitoring;
import dev.evenkeel.control.settings.SettingOperations;
import dev.evenkeel.control.status.ArchiveAdmin;
import dev.evenkeel.control.status.ArchiveStatus;
import dev.evenkeel.control.status.BackupAges;
import dev.evenkeel.control.status.DisasterStatus;
import dev.evenkeel.control.status.EncryptionStatus;
import dev.evenkeel.control.status.LimitWarnings;
import dev.evenkeel.control.status.Readiness;
import dev.evenkeel.control.status.RecoveryPoint;
import dev.evenkeel.control.status.ScrubStatus;
import dev.evenkeel.control.trigger.TriggerContext;
import dev.evenkeel.control.trigger.TriggerMeters;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.control.trigger.api.TriggerOperations;
import dev.evenkeel.control.upgrade.UpgradeService;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.CatalogueGrowth;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.ErrorMembers;
import dev.evenkeel.frontend.api.MeteredDispatcher;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Operations;
import dev.evenkeel.frontend.api.StaleCatalogueRetry;
import dev.evenkeel.frontend.api.admin.AdminOperations;
import dev.evenkeel.frontend.api.admin.ListHotKeys;
import dev.evenkeel.frontend.api.admin.ScrubOperations;
import dev.evenkeel.frontend.api.admin.Upgrades;
import dev.evenkeel.frontend.api.backup.BackupActions;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.item.IndexWait;
import dev.evenkeel.frontend.api.item.ItemOperations;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.replica.ReplicaAutoScaling;
import dev.evenkeel.frontend.api.scaling.ScalingOperations;
import dev.evenkeel.frontend.api.schema.EncryptionRules;
import dev.evenkeel.frontend.api.statement.StatementOperations;
import dev.evenkeel.frontend.api.stream.StreamOperations;
import dev.evenkeel.frontend.api.table.DescribeKey;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.api.table.TableResolver;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.table.TableWaiter;
import dev.evenkeel.frontend.auth.KeyEscrow;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.frontend.iam.PolicyWarnings;
import dev.evenkeel.node.wiring.Database.Options;
import dev.evenkeel.platform.deletion.DeferredDeletion;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.service.archive.ArchiveGuard;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.backup.RestoreJobs;
import dev.evenkeel.service.expiry.TableSweep;
import dev.evenkeel.service.index.BackfillJobs;
import dev.evenkeel.service.index.IndexOptions;
import dev.evenkeel.service.index.IndexReadBarrier;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.scrub.Scrub;
import dev.evenkeel.service.scrub.ScrubContext;
import dev.evenkeel.service.stream.ShardCloser;
import dev.evenkeel.service.stream.StreamReader;
import dev.evenkeel.service.transaction.TransactionService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Constructs and starts the components of a [Database].
final class Wiring {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());

  private final Environment environment;
  private final LocalNodes nodes;
  private final Zones zones;
  private final Options options;
  private final LiveSettings live;
  private final Arns arns;

  /// Whether the region spans several processes.
  private final boolean isMultiProcess;

  private final RegionReplicas replicas;
  private final RequestRouter router;
  private final SystemPartition system;
  private final StartupState startupState;
  private final RetentionWiring retention;
  private final Catalogue catalogue;
  private final RegionView region;
  private final Heap heap;
  private final HeapLimits room;
  private final CatalogueRefresher refresher;
  private final @Nullable ArchiveWiring archiving;
  private final TransferWiring transfers;
  private final Autoadmin autoadmin;
  private final ScrubStore scrubs;
  private final IamStore identities;
  private final Iam iam;
  private final TestWiring testing;
  private final Triggers triggers;

  private final Lifecycle lifecycle;
  private final TaskRunner runner;
  private final SettingOperations settings;
  private final JobPaceStore paces;
  private final BackgroundScheduler scheduler;

  /// Blocks until the system partition responds.
  ///
  /// @param lifecycle takes ownership of everything that is started
  Wiring(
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
    this.scrubs = new ScrubStore(system, catalogue);
    this.identities = new IamStore(system, catalogue.iam(), refresher);
    this.iam = AccessWiring.iam(environment, region, options, identities, room);

    this.archiving = options.archive() == null ? null : newArchiving(options.archive());
    if (archiving != null) {
      lifecycle.add(archiving.readers());
    }
    this.autoadmin =
        new Autoadmin(
            new Autoadmin.Setup(
                environment,
                region,
                router,
                system,
                startupState.tombstones(),
                scrubs,
                live.follow(CapacitySettings.PARTITION_MAX),
                options.retention(),
                isMultiProcess,
                archived(archive -> archive::awaitEnd),
                testing::holds));
    this.triggers = newTriggers();
    this.transfers =
        new TransferWiring(
            new TransferStore(system, options.retention().tokens(), nodes::trustedTime),
            triggers.context().identity());
  }

  private ArchiveWiring newArchiving(ArchiveWiring.Options archive) throws IOException {
    ArchiveGuard.Setup setup =
        new ArchiveGuard.Setup(
            environment,
            nodes,
            zones,
            system,
            catalogue,
            startupState.archiveRecords(),
            archive.log(),
            options.triggers().fingerprint());
    return new ArchiveWiring(
        setup,
        region,
        archive,
        SettingsWiring.archive(live, archive.log(), options.retention()),
        options.retention(),
        scrubs,
        new DeletionMarks(system),
        startupState.version());
  }

  private BackgroundScheduler startScheduler(CrashGuard crashes) {
    runner.start(crashes.task());
    runner.start(paces.task());
    ClientTraffic traffic = new ClientTraffic(environment.clock(), nodes, catalogue);
    return lifecycle.add(
        new BackgroundScheduler(
            environment, options.telemetry(), new JobConditions(traffic, nodes, paces), crashes));
  }

  private Triggers newTriggers() {
    return new Triggers(
        new TriggerContext(
            environment,
            options.telemetry(),
            new TriggerMeters(options.telemetry()),
            options.triggers(),
            region,
            router,
            system,
            startupState.history(),
            new StreamReader(
                catalogue,
                autoadmin.deleted(),
                router,
                nodes.peers().agreedTime(),
                nodes::trustedTime,
                options.retention().streams(),
                heap.cache()),
            arns,
            buckets()));
  }

  /// Returns a part of the archive's wiring, or null if the process has no archive.
  private <T> @Nullable T archived(Function<ArchiveWiring, @Nullable T> part) {
    return archiving == null ? null : part.apply(archiving);
  }

  private BackupOperations.@Nullable Archive backupArchive() {
    return archived(archive -> archive.forBackups(autoadmin, router));
  }

  private Bucket.Resolver buckets() {
    return Objects.requireNonNullElse(archived(ArchiveWiring::buckets), Bucket.Resolver.NONE);
  }

  Database start() {
    TransactionService transactions = startTransactions();
    NodeRegistry nodeRegistry = followRegion();
    Upgrades upgrades = followVersion(nodeRegistry);
    PolicyWarnings.of(catalogue).forEach(each -> LOGGER.log(System.Logger.Level.WARNING, each));
    Propagator propagator = newPropagator();
    IndexWait indexWait = newIndexWait(propagator);
    startPartitionTasks(propagator, nodeRegistry);
    AdmissionWiring limits = new AdmissionWiring(environment, nodes, catalogue);
    TableAdmission admission = limits.start(runner, this::enforces, options.telemetry());
    TableService tables = newTableService();
    GlobalWiring global = startGlobalTables(tables, admission);
    ScrubStatus scrub = newScrubStatus();
    ScheduleRunner schedules = startSchedules(tables);
    RegionFleet fleet = newFleet(nodeRegistry, scrub, schedules);
    if (isMultiProcess && storesReplicas()) {
      runner.start(fleet.permitTask());
    }
    ItemService items = newItemService(admission, indexWait);
    DisasterStatus disaster = startArchive(schedules, admission);
    lifecycle.add(triggers).start(runner, testing::transitionTime);
    startScrub(propagator, fleet);

    Monitoring monitoring =
        startMonitoring(
            admission,
            fleet,
            new OperationalRules(
                region,
                scrub::problems,
                disaster.archive()::problems,
                List.of(
                    global.status()::symptoms,
                    triggers::symptoms,
                    schedules::symptoms,
                    retention.clock()::symptoms)));

    List<Operation> admin =
        adminOperations(
            fleet, upgrades, disaster, propagator, monitoring, global, tables, schedules);
    Dispatcher dispatcher =
        operations(tables, global, items, transactions, admin, admission, monitoring);
    return new Database(
        lifecycle,
        nodes,
        dispatcher,
        new TableSweep(catalogue, router, environment),
        propagator,
        fleet,
        disaster,
        archived(ArchiveWiring::guard),
        scrub,
        new Readiness(environment, catalogue, router),
        upgrades,
        catalogue,
        new LimitWarnings(catalogue, live.follow(CapacitySettings.TABLES_MAX), room::problems),
        monitoring,
        iam,
        global.tables(),
        new EncryptionStatus(
            options.encryption(), catalogue, options.endpoint().requiresAccessKey()),
        scheduler.crashes(),
        settings.survey(),
        () -> testing.onInitialized(indexWait, limits));
  }

  private boolean isForDevelopment() {
    return !isMultiProcess && !options.endpoint().requiresAccessKey().getAsBoolean();
  }

  private boolean enforces() {
    return startupState.enforces() && !testing.isSuspended();
  }

  private IndexWait newIndexWait(Propagator propagator) {
    return testing.indexWait(
        new IndexReadBarrier(nodes, propagator, environment.tasks(), options.indexWait()));
  }

  private ItemService newItemService(TableAdmission admission, IndexWait indexWait) {
    return new ItemService(
        catalogue, router, admission, indexWait, startupState.version(), heap.cache());
  }

  private TransactionService startTransactions() {
    TransactionService transactions =
        TransactionService.of(
            environment,
            nodes::trustedTime,
            options.telemetry(),
            () -> nodes.stream().flatMap(node -> node.needingMaintenance().stream()),
            router,
            catalogue::ledger,
            refresher::isGroup);
    transactions.start(runner);
    return transactions;
  }

  private Propagator newPropagator() {
    return new Propagator(
        environment,
        scheduler,
        nodes,
        router,
        catalogue,
        IndexOptions.DEFAULT.within(options.log().batchBytesMax()),
        testing.indexDelays(),
        options.telemetry());
  }

  private TableService newTableService() {
    return new TableService(
        environment,
        new TableResolver(
            catalogue,
            new Arns(arns.region(), () -> !options.endpoint().requiresAccessKey().getAsBoolean()),
            live.follow(CapacitySettings.TABLES_MAX)),
        replicas,
        testing.around(
            TableWaiter.of(
                environment.tasks(),
                catalogue,
                isMultiProcess ? refresher::latestPosition : () -> {})),
        live.follow(CapacitySettings.PARTITIONS),
        testing.quotas(),
        new EncryptionRules(options.endpoint().requiresAccessKey(), options.encryption()::gaps));
  }

  private GlobalWiring startGlobalTables(TableService tables, TableAdmission admission) {
    GlobalWiring global =
        new GlobalWiring(
            options,
            scheduler,
            tables,
            startupState,
            system,
            refresher,
            router,
            nodes.peers().time(),
            autoadmin.scalingStore(),
            admission);
    global.start(nodes, runner, lifecycle);
    return global;
  }

  private ScrubStatus newScrubStatus() {
    return new ScrubStatus(
        scrubs, catalogue, zones, nodes.peers().time(), live.follow(RepairSettings.SCRUB_INTERVAL));
  }

  private ScheduleRunner startSchedules(TableService tables) {
    ScheduleRunner schedules =
        new ScheduleRunner(
            triggers.context().identity(),
            new BackupActions(tables, backupArchive()),
            tables.ids()::next);
    runner.start(schedules.task());
    return schedules;
  }

  private RegionFleet newFleet(
      NodeRegistry nodeRegistry, ScrubStatus scrub, ScheduleRunner schedules) {
    return new RegionFleet(
        environment,
        region,
        router,
        replicas,
        system,
        nodeRegistry,
        autoadmin,
        List.of(
            autoadmin.jobs(),
            new RestoreJobs(catalogue),
            new BackfillJobs(catalogue),
            autoadmin.splits(),
            autoadmin.backups(),
            transfers.store(),
            scrub),
        archived(archive ->
            archive.restorer(
                autoadmin,
                arns,
                identities,
                new RestoredKeys(escrow(archive), options.iam().issuer(), !storesReplicas()),
                triggers,
                schedules)));
  }

  private TimelineDeletion newTimelineDeletion(ArchiveWiring archive) {
    return new TimelineDeletion(
        archive.objects(),
        archive.regions(),
        startupState.archiveRecords(),
        catalogue,
        system,
        escrow(archive),
        nodes::trustedTime);
  }

  private KeyEscrow escrow(ArchiveWiring archive) {
    return new KeyEscrow(options.iam().keys(), archive.objects());
  }

  private void startKeyEscrow(KeyEscrow escrow) {
    runner.start(
        BackgroundTask.every(
            "access-key-escrow",
            Duration.ofSeconds(1),
            () ->
                escrow.save(
                    () -> RestoredKeys.region(system),
                    NodeIdentity.node(nodes.self()),
                    options.encryption().writingKey())));
  }

  /// Starts tracking catalogue changes made by other processes and the region's node list.
  private NodeRegistry followRegion() {
    nodes.routeService().setCataloguePositionSource(refresher::latestPosition);
    // A request may have chosen its partition from a view that predates a split. If the parent has
    // been dropped since, no replica redirects the request, so its retries follow the catalogue.
    catalogue.onSplit(replicas::onSplit);
    if (isMultiProcess) {
      runner.start(new CatalogueWatch(region::watchSystemReplica, catalogue, refresher).task());
    }
    int number = NodeIdentity.node(nodes.self());
    NodeRegistry nodeRegistry = new NodeRegistry(system, zones, number, autoadmin.jobs()::all);
    if (zones.mayGrow()) {
      runner.start(nodeRegistry.task());
    }
    return nodeRegistry;
  }

  private Upgrades followVersion(NodeRegistry nodeRegistry) {
    UpgradeService service =
        new UpgradeService(
            environment.tasks(),
            region,
            nodeRegistry,
            startupState.version(),
            options.affiliation());
    nodes.first().dispatcher().register(UpgradeMessage.class, service);
    runner.start(service.task());
    return service;
  }

  /// Starts the tasks for global indexes, streams, autoadmin and TTL.
  private void startPartitionTasks(Propagator propagator, NodeRegistry nodeRegistry) {
    var shardLifetime = SettingsWiring.shardLifetime(live, this::isForDevelopment);
    List<Predicate<StorageReplica>> isConsumed =
        retention.start(runner, propagator, options.retention(), shardLifetime);
    if (storesReplicas()) {
      autoadmin.start(runner, nodeRegistry, isConsumed);
    }
    var ttlDelay = live.follow(CapacitySettings.TTL_DELAY);
    retention.startExpiry(runner, router, scheduler, ttlDelay, testing, this::isForDevelopment);
  }

  private Dispatcher operations(
      TableService tables,
      GlobalWiring global,
      ItemService items,
      TransactionService transactions,
      List<Operation> admin,
      TableAdmission admission,
      Monitoring monitoring) {
    Tasks tasks = environment.tasks();
    List<Operation> all = onItems(items, transactions);
    all.addAll(StreamOperations.of(triggers.context().streams(), arns, tasks));
    PolicyRules policies = new PolicyRules(iam.authorizer());
    List<Operation> control = new ArrayList<>();
    control.addAll(
        TableOperations.of(
            tables, options.endpoint(), policies, global.coordination(), startupState.enforces()));
    control.addAll(
        ReplicaAutoScaling.operations(tables.tables(), global.tables().scaling(), tasks));
    control.addAll(BackupOperations.of(tables, backupArchive()));
    control.addAll(transfers.operations(tables, policies, archiving, backupArchive()));
    control.addAll(TriggerOperations.of(triggers, iam.authorizer(), tables));
    control.addAll(ScalingOperations.of(environment, catalogue, autoadmin.scalingStore(), arns));
    control.addAll(admin);
    LongFunction<List<KeyUsage>> hot = AdmissionWiring.hotKeys(admission, nodes, isMultiProcess);
    control.add(Operation.onVirtualThread(new ListHotKeys(catalogue, hot), tasks));
    control.replaceAll(each -> CatalogueGrowth.limited(each, room));
    if (isMultiProcess) {
      all.replaceAll(each -> new StaleCatalogueRetry(each, tasks, refresher));
      control.replaceAll(each -> StaleCatalogueRetry.ofControlPlane(each, tasks, refresher));
    }
    all.addAll(control);
    all.replaceAll(each -> testing.imitating(each, tables.tables(), autoadmin.backups()));
    all.add(new DescribeKey(arns));
    List<Operation> served =
        testing.addTo(
            all,
            faults -> onItems(items.with(faults), transactions),
            items.indexWait(),
            new ShardCloser(triggers.context().streams(), router));
    MonitoringWiring.registerGauges(environment, options.telemetry());
    MemoryPool memory = environment.memory().requests();
    return new MeteredDispatcher(
        testing.recording(
            new Operations(
                served, iam.authorizer(), ErrorMembers::write, Wiring::unexpected, memory)),
        admission.meters(),
        monitoring.requests()::start);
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
    Clock time = nodes.peers().time();
    NodeProgress progress = new NodeProgress(region, scheduler, propagator, environment.tasks());
    nodes.first().dispatcher().register(JobMessage.class, progress);
    return AdminOperations.of(
        environment,
        catalogue,
        router,
        group -> replicas.place(group, zones),
        autoadmin.splits()::plan,
        fleet,
        upgrades,
        new ArchiveAdmin(archived(ArchiveWiring::guard), startupState.archiveRecords(), disaster),
        new ScrubOperations(scrubs, catalogue, zones, time),
        Stream.of(
                new JobOperations(fleet, progress, paces, autoadmin.backups(), replicas).all(),
                new ScheduleOperations(schedules, catalogue, time).all(),
                new ExpiredDataOperations(archived(ArchiveWiring::marks)).all(),
                List.of(
                    TimelineDeletion.operation(archived(this::newTimelineDeletion)),
                    new RestoreFromSource(
                        archived(ArchiveWiring::regions),
                        tables,
                        system,
                        autoadmin.backups(),
                        time)),
                monitoring.operations(),
                settings.all(),
                retention.clock().all(),
                iam.adminOperations(global::pairingSecrets),
                global.adminOperations())
            .flatMap(List::stream)
            .toList());
  }

  private List<Operation> onItems(ItemService items, TransactionService transactions) {
    List<Operation> all = new ArrayList<>();
    all.addAll(ItemOperations.of(items, transactions.coordinator(), environment.tasks()));
    all.addAll(StatementOperations.of(items, transactions.coordinator(), environment.tasks()));
    return all;
  }

  private DisasterStatus startArchive(ScheduleRunner schedules, TableAdmission admission) {
    @Nullable ArchiveOptions log = options.archive() == null ? null : options.archive().log();
    Clock time = nodes.peers().time();
    Duration interval =
        Objects.requireNonNullElse(log, ArchiveOptions.DEFAULT).timing().archiveInterval();
    RecoveryPoint point = new RecoveryPoint(catalogue, time, interval);
    nodes.first().dispatcher().register(ArchiveProgress.class, point);
    BackupAges backups = new BackupAges(catalogue, autoadmin.backups(), schedules::known, time);
    runner.start(backups.task());
    Supplier<@Nullable ArchiveReport> report =
        archiving == null
            ? () -> null
            : !storesReplicas()
                ? archiving::routerReport
                : archiving.start(
                    runner,
                    scheduler,
                    lifecycle,
                    options.telemetry(),
                    autoadmin,
                    router,
                    transfers.store(),
                    transfers.worker(runner, buckets(), router, admission),
                    schedules,
                    options.encryption()::problem,
                    point);
    if (archiving != null) {
      runner.start(archiving.guard().task());
      if (storesReplicas() && Objects.requireNonNull(options.archive()).log().archivesAll()) {
        startKeyEscrow(escrow(archiving));
      }
    }
    Supplier<@Nullable ArchiveReport> sent = () -> isMultiProcess ? report.get() : null;
    nodes.forEach(node -> node.peers().setArchiveReportSource(sent));
    return new DisasterStatus(new ArchiveStatus(nodes, report), point, backups, zones, log);
  }

  private void startScrub(Propagator propagator, RegionFleet fleet) {
    runner.start(scrubs.task());
    if (storesReplicas()) {
      ScrubContext context =
          new ScrubContext(
              environment,
              options.telemetry(),
              scheduler,
              SettingsWiring.scrub(options),
              nodes,
              zones,
              replicas,
              catalogue,
              scrubs,
              autoadmin.backups(),
              propagator,
              archived(ArchiveWiring::references));
      Scrub.start(
          context,
          options.repairs(),
          options.retention().interval(DeferredDeletion.WAIT),
          fleet.verdicts()::fresh,
          runner,
          lifecycle);
    }
  }

  private Monitoring startMonitoring(
      TableAdmission admission, RegionFleet fleet, OperationalRules rules) {
    Monitoring monitoring =
        new Monitoring(
            new Monitoring.Setup(
                environment,
                options.telemetry(),
                options.monitoring(),
                live.follow(MonitoringSettings.SLOW_REQUEST),
                options.retention(),
                region,
                replicas,
                router,
                system,
                startupState.version(),
                arns,
                admission.meters(),
                admission.activity(),
                isMultiProcess));
    monitoring.addCheck(process -> CrashPauses.symptoms(scheduler.crashes(), process));
    monitoring.addCheck(process -> HeapAlarm.symptoms(environment, process));
    monitoring.start(runner, () -> rules.evaluate(fleet.verdicts().recent()));
    return lifecycle.add(monitoring);
  }

  /// Whether this process stores replicas. A router-only process belongs to no replica zone.
  private boolean storesReplicas() {
    return nodes.stream().anyMatch(node -> !zones.of(node.self()).isEmpty());
  }

  static void unexpected(String operation, Throwable cause) {
    LOGGER.log(System.Logger.Level.ERROR, "unexpected failure in " + operation, cause);
  }
}
