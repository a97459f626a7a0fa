package dev.evenkeel.node;

import dev.evenkeel.admission.RouterBuckets;
import dev.evenkeel.admission.UseReports;
import dev.evenkeel.api.Arns;
import dev.evenkeel.api.Dispatcher;
import dev.evenkeel.api.ErrorMembers;
import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Operations;
import dev.evenkeel.api.SecondLook;
import dev.evenkeel.api.admin.AdminOperations;
import dev.evenkeel.api.admin.ListHotKeys;
import dev.evenkeel.api.backup.BackupOperations;
import dev.evenkeel.api.capacity.TableAdmission;
import dev.evenkeel.api.item.ItemOperations;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.api.scaling.ScalingOperations;
import dev.evenkeel.api.statement.StatementOperations;
import dev.evenkeel.api.stream.StreamOperations;
import dev.evenkeel.api.table.TableOperations;
import dev.evenkeel.api.table.TableService;
import dev.evenkeel.autoadmin.Autoadmin;
import dev.evenkeel.autoadmin.Bootstrap;
import dev.evenkeel.autoadmin.CapacityDecision;
import dev.evenkeel.autoadmin.DroppedNumbers;
import dev.evenkeel.autoadmin.Enrolment;
import dev.evenkeel.autoadmin.LedgerOpening;
import dev.evenkeel.autoadmin.RegionView;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.CatalogueWatch;
import dev.evenkeel.catalogue.CatchUps;
import dev.evenkeel.catalogue.RegionId;
import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Tasks;
import dev.evenkeel.expiry.ExpiryFiller;
import dev.evenkeel.expiry.ExpiryOptions;
import dev.evenkeel.expiry.ExpirySweeper;
import dev.evenkeel.expiry.TableSweep;
import dev.evenkeel.index.FreshReads;
import dev.evenkeel.index.IndexOptions;
import dev.evenkeel.index.Propagator;
import dev.evenkeel.message.KeyUse;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableStreams;
import dev.evenkeel.node.Database.Options;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.ChangeRetention;
import dev.evenkeel.storagenode.KeyPoll;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StreamRetention;
import dev.evenkeel.stream.StreamReader;
import dev.evenkeel.transaction.TransactionService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Constructs and starts the components of a [Database].
final class Wiring {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());
  private static final Duration LOOK = Duration.ofMillis(100);

  private final Environment environment;
  private final List<StorageNode> nodes;
  private final Zones zones;
  private final Options options;
  private final Arns arns;

  /// Whether the region spans several processes.
  private final boolean isShared;

  private final RegionReplicas replicas;
  private final RequestRouter router;
  private final SystemPartition system;
  private final Known known;
  private final Catalogue catalogue;
  private final RegionView region;
  private final CatchUps catchUps;
  private final @Nullable ArchiveRole archiving;
  private final Autoadmin autoadmin;

  /// The started components, in closing order.
  private final List<AutoCloseable> parts = new ArrayList<>();

  /// Blocks until the system partition responds.
  Wiring(Environment environment, List<StorageNode> nodes, Zones zones, Options options)
      throws IOException {
    this.environment = environment;
    this.nodes = nodes;
    this.zones = zones;
    this.options = options;
    this.arns = new Arns(options.region());
    this.isShared = zones.mayGrow() || nodes.size() < zones.zones().size();
    this.replicas = new RegionReplicas(nodes, zones);
    this.router = new RequestRouter(environment, options.telemetry(), replicas);
    this.system = new SystemPartition(router, nodes.getFirst().whereabouts()::news);
    this.known = known();
    this.catalogue = known.catalogue;
    this.region = new RegionView(nodes, zones, catalogue);
    this.catchUps = new CatchUps(environment, catalogue);
    this.archiving =
        options.archive() == null
            ? null
            : new ArchiveRole(environment, region, options.archive(), known.region, known.ledger);
    this.autoadmin =
        new Autoadmin(
            new Autoadmin.Setup(
                environment,
                region,
                router,
                system,
                known.dropped,
                known.ledger,
                options.partitionBytesMax(),
                isShared,
                archiving == null ? null : archiving::awaitEnd,
                Wiring::stepFailed));
  }

  Database start() {
    TransactionService transactions =
        part(
            TransactionService.of(
                environment,
                options.telemetry(),
                () -> nodes.stream().flatMap(node -> node.tended().stream()),
                router,
                known.ledger,
                catchUps::isGroup));
    transactions.start();
    parts.add(autoadmin);
    Enrolment enrolment = followRegion();
    Propagator propagator =
        part(
            new Propagator(
                environment,
                nodes,
                router,
                catalogue,
                IndexOptions.DEFAULT.within(options.log().batchBytesMax()),
                options.telemetry()));
    FreshReads reads = new FreshReads(nodes, propagator, environment.tasks(), options.indexWait());
    tendPartitions(propagator);
    TableAdmission admission = startAdmission();
    RegionFleet fleet =
        new RegionFleet(
            environment,
            region,
            router,
            replicas,
            enrolment,
            autoadmin,
            archiving == null ? null : archiving.restoration(autoadmin, arns));
    nodes.getFirst().peers().serveVerdicts(fleet.verdicts()::respond);
    ItemService items =
        new ItemService(
            catalogue,
            router,
            admission,
            (table, index) -> reads.behind(table.partitioning(), index.partitioning()));
    Dispatcher dispatcher = operations(items, transactions, fleet, admission);
    ArchiveStatus archive = startArchive();
    return new Database(
        parts,
        nodes,
        dispatcher,
        new TableSweep(catalogue, router, environment),
        propagator,
        fleet,
        archive,
        new Readiness(environment, catalogue, router));
  }

  private <P extends AutoCloseable> P part(P part) {
    parts.add(part);
    return part;
  }

  /// Starts tracking catalogue changes made by other processes and the region's node list.
  private Enrolment followRegion() {
    nodes.getFirst().whereabouts().tellCatalogue(catchUps::newest);
    if (isShared) {
      part(new CatalogueWatch(environment.tasks(), () -> applied(nodes.getFirst()), catalogue))
          .start();
    }
    int number = NodeIdentity.node(nodes.getFirst().self());
    Enrolment enrolment =
        part(new Enrolment(system, zones, number, autoadmin.jobs()::all, environment.tasks()));
    if (zones.mayGrow()) {
      enrolment.start();
    }
    return enrolment;
  }

  /// Starts the tasks for global indexes, streams, autoadmin and TTL.
  private void tendPartitions(Propagator propagator) {
    ChangeRetention retention = part(new ChangeRetention(nodes, environment));
    propagator.start();
    retention.add(propagator);
    StreamRetention streams = new StreamRetention(environment.clock(), TableStreams.RETENTION);
    retention.add(streams);
    retention.start();
    if (keepsReplicas()) {
      autoadmin.start(
          List.of(
              propagator::isDoneWith,
              streams::isDoneWith,
              replica -> !replica.progress().archived().isBehind()));
    }
    part(new ExpirySweeper(
            environment, options.telemetry(), nodes, catalogue, ExpiryOptions.DEFAULT))
        .start();
    part(new ExpiryFiller(environment, nodes, router, catalogue, ExpiryOptions.DEFAULT)).start();
  }

  private TableAdmission startAdmission() {
    RouterBuckets buckets = new RouterBuckets();
    UseReports reports =
        new UseReports(buckets, new AdmissionServers(nodes), this::ageSeconds, environment.tasks());
    parts.addFirst(reports);
    reports.start();
    nodes.forEach(node ->
        node.limits().begin(table -> !ReservedGroups.has(table), this::owner, known.enforces));
    return new TableAdmission(
        buckets,
        environment.clock(),
        known.enforces,
        () -> nodes.getFirst().limits(),
        options.telemetry());
  }

  private Dispatcher operations(
      ItemService items,
      TransactionService transactions,
      RegionFleet fleet,
      TableAdmission admission) {
    Tasks tasks = environment.tasks();
    TableService tables =
        TableService.settled(environment, catalogue, replicas, arns, options.partitions());
    StreamReader streams =
        new StreamReader(catalogue, autoadmin.deleted(), router, environment.clock());
    List<Operation> all = new ArrayList<>();
    all.addAll(ItemOperations.of(items, transactions.coordinator(), tasks));
    all.addAll(StatementOperations.of(items, transactions.coordinator(), tasks));
    all.addAll(StreamOperations.of(streams, arns, tasks));
    List<Operation> control = new ArrayList<>();
    control.addAll(TableOperations.of(tables, options.endpoint(), known.enforces));
    control.addAll(
        BackupOperations.of(tables, archiving == null ? null : archiving.forBackups(autoadmin)));
    control.addAll(ScalingOperations.of(environment, catalogue, autoadmin.scalings(), arns));
    control.addAll(
        AdminOperations.of(
            environment,
            catalogue,
            router,
            group -> replicas.place(group, zones),
            autoadmin.splits()::plan,
            fleet));
    control.add(Operation.onVirtualThread(new ListHotKeys(catalogue, hotKeys(admission)), tasks));
    if (isShared) {
      all.replaceAll(each -> new SecondLook(each, tasks, catchUps));
      control.replaceAll(each -> SecondLook.ofControlPlane(each, tasks, catchUps));
    }
    all.addAll(control);
    return new Operations(all, ErrorMembers::write, Wiring::unexpected);
  }

  private LongFunction<List<KeyUse>> hotKeys(TableAdmission admission) {
    if (!isShared) {
      return table -> KeyUse.most(admission.hot().of(table));
    }
    KeyPoll poll = nodes.getFirst().peers().keyPoll();
    poll.answerBy(admission.hot()::of);
    return poll::ofRegion;
  }

  private ArchiveStatus startArchive() {
    if (archiving == null || !keepsReplicas()) {
      return new ArchiveStatus(nodes, null);
    }
    ArchiveRole.Running running = archiving.start(options.telemetry(), autoadmin, router);
    parts.addAll(0, running.parts());
    if (isShared) {
      nodes.getFirst().peers().tellArchiving(running.status());
    }
    return new ArchiveStatus(nodes, running.status());
  }

  private long owner(long number) {
    @Nullable Table table = catalogue.owner(number);
    return table == null ? 0 : table.id();
  }

  /// Returns the age of the table that has the given ID or owns the index with that ID.
  private long ageSeconds(long number) {
    @Nullable Table table = catalogue.owner(number);
    long millis =
        table == null ? 0 : environment.clock().wallMillis() - table.identity().createdMillis();
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, millis));
  }

  /// Whether this process stores replicas. A router-only process belongs to no replica zone.
  private boolean keepsReplicas() {
    return nodes.stream().anyMatch(node -> !zones.of(node.self()).isEmpty());
  }

  /// Returns the applied slot of the node's system partition replica, or −1 if it has none.
  private static long applied(StorageNode node) {
    StorageReplica system = node.replica(SystemPartition.ID);
    if (system != null) {
      // Track changed items, so that other nodes can keep refreshing incrementally if this replica
      // becomes leader.
      system.followItems();
    }
    return system != null && system.state().isServing() ? system.state().appliedSlot() : -1;
  }

  /// The state that must be read from the system partition before any request is served.
  ///
  /// @param enforces whether table throughput limits are enforced
  /// @param ledger the partitioning of the transaction ledger
  /// @param region the region's ID
  private record Known(
      Catalogue catalogue,
      DroppedNumbers dropped,
      boolean enforces,
      Partitioning ledger,
      String region) {
    /// Reads the state, initializing it in a new region. Blocks.
    ///
    /// @throws ApiException if the system partition does not respond
    static Known of(
        SystemPartition system, Options options, boolean isShared, RandomGenerator random) {
      DroppedNumbers dropped = new DroppedNumbers(system);
      dropped.begin();
      boolean enforces = CapacityDecision.isEnforced(system, options.capacity(), isShared);
      Partitioning ledger = LedgerOpening.decide(system, options.partitions());
      String region = RegionId.of(system, () -> HexFormat.of().toHexDigits(random.nextLong()));
      return new Known(Catalogue.open(system), dropped, enforces, ledger, region);
    }
  }

  /// Waits until the system partition exists and has a leader, then reads the startup state.
  private Known known() throws IOException {
    try {
      new Bootstrap(nodes.getFirst(), zones, SystemPartition.ID).run(environment.tasks()::pause);
      Repetitions repetitions = new Repetitions();
      RandomGenerator random = environment.entropy().stream("region-id");
      while (true) {
        try {
          return Known.of(system, options, isShared, random);
        } catch (ApiException e) {
          requireLog(nodes);
          String why = "waiting for a quorum: " + e.getMessage();
          if (repetitions.isNew(why, environment.clock().monotonicNanos())) {
            LOGGER.log(System.Logger.Level.INFO, why);
          }
          environment.tasks().pause(LOOK);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node was stopped before the region became available", e);
    }
  }

  /// Fails if the log of every local node has failed, because none of them could ever vote.
  private static void requireLog(List<StorageNode> nodes) throws IOException {
    IOException failure = null;
    for (StorageNode node : nodes) {
      failure = node.log().failure();
      if (failure == null) {
        return;
      }
    }
    throw new IOException("the log failed", failure);
  }

  private static void stepFailed(String table, String status, Exception cause) {
    LOGGER.log(
        System.Logger.Level.WARNING,
        "table " + table + " is still " + status + ", will retry: " + cause.getMessage());
  }

  private static void unexpected(String operation, Throwable cause) {
    LOGGER.log(System.Logger.Level.ERROR, "unexpected failure in " + operation, cause);
  }
}
