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
import dev.evenkeel.api.capacity.TableAdmission;
import dev.evenkeel.api.item.ItemOperations;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.api.scaling.ScalingOperations;
import dev.evenkeel.api.statement.StatementOperations;
import dev.evenkeel.api.stream.StreamOperations;
import dev.evenkeel.api.table.TableOperations;
import dev.evenkeel.archive.ArchiveOptions;
import dev.evenkeel.archive.Scratch;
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
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.expiry.ExpiryFiller;
import dev.evenkeel.expiry.ExpiryOptions;
import dev.evenkeel.expiry.ExpirySweeper;
import dev.evenkeel.expiry.TableSweep;
import dev.evenkeel.index.FreshReads;
import dev.evenkeel.index.IndexOptions;
import dev.evenkeel.index.Propagator;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.CapacityMode;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableStreams;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.LocalExchange;
import dev.evenkeel.rpc.LocalMessenger;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.rpc.RpcLimits;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storagenode.ChangeRetention;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.storagenode.StreamRetention;
import dev.evenkeel.stream.StreamReader;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.transaction.TransactionService;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Everything between the operations and the disk, wired: log and store, replicas, router,
/// catalogue, autoadmin, operations. The same in production and in simulation; only the environment
/// and the store differ.
public final class Database implements AutoCloseable {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());

  private static final Duration LOOK = Duration.ofMillis(100);

  private final List<AutoCloseable> parts;
  private final List<StorageNode> nodes;
  private final Dispatcher dispatcher;
  private final TableSweep sweep;
  private final Propagator propagator;
  private final RegionFleet fleet;
  private final ArchiveStatus archive;

  /// @param region as ARNs name it
  /// @param endpoint what clients meet, asked for with each use
  /// @param indexWait how long a read of a global index waits at most for what was committed before
  ///   it; zero where other processes have a part in the region
  /// @param partitions that new tables and indexes have at least
  /// @param partitionBytesMax what a partition may hold until it is split; 0 for any size
  /// @param capacity whether tables are held to their throughput
  /// @param archive where log and backups are; null where there is none
  public record Options(
      String region,
      TableOperations.Endpoint endpoint,
      Telemetry telemetry,
      LogOptions log,
      StorageOptions storage,
      Duration indexWait,
      int partitions,
      long partitionBytesMax,
      CapacityMode capacity,
      ArchiveRole.@Nullable Options archive) {
    /// Without an archive; throughput is counted.
    public Options(
        String region,
        TableOperations.Endpoint endpoint,
        Telemetry telemetry,
        LogOptions log,
        StorageOptions storage,
        Duration indexWait,
        int partitions,
        long partitionBytesMax) {
      this(
          region,
          endpoint,
          telemetry,
          log,
          storage,
          indexWait,
          partitions,
          partitionBytesMax,
          CapacityMode.COUNT,
          null);
    }

    /// With an endpoint at that address that asks for no access keys, reads of global indexes that
    /// wait for nothing, and tables of one partition of any size.
    public Options(
        String region,
        Supplier<String> address,
        Telemetry telemetry,
        LogOptions log,
        StorageOptions storage) {
      this(
          region,
          new TableOperations.Endpoint(address, () -> false),
          telemetry,
          log,
          storage,
          Duration.ZERO,
          1,
          0);
    }

    public Options withPartitions(int count) {
      return new Options(
          region,
          endpoint,
          telemetry,
          log,
          storage,
          indexWait,
          count,
          partitionBytesMax,
          capacity,
          archive);
    }

    /// With tables that are held to their throughput, or are not.
    public Options withCapacity(CapacityMode mode) {
      return new Options(
          region,
          endpoint,
          telemetry,
          log,
          storage,
          indexWait,
          partitions,
          partitionBytesMax,
          mode,
          archive);
    }

    /// With an archive there.
    public Options withArchive(
        ObjectStore objects, ArchiveOptions archived, Scratch.Opener stores) {
      return new Options(
          region,
          endpoint,
          telemetry,
          log,
          storage,
          indexWait,
          partitions,
          partitionBytesMax,
          capacity,
          new ArchiveRole.Options(objects, archived, stores));
    }
  }

  private Database(
      List<AutoCloseable> parts,
      List<StorageNode> nodes,
      Dispatcher dispatcher,
      TableSweep sweep,
      Propagator propagator,
      RegionFleet fleet,
      ArchiveStatus archive) {
    this.archive = archive;
    this.fleet = fleet;
    this.parts = parts;
    this.nodes = nodes;
    this.dispatcher = dispatcher;
    this.sweep = sweep;
    this.propagator = propagator;
  }

  /// A region of one zone, on one disk: recovers what an earlier life left and begins to serve.
  /// Blocks.
  ///
  /// @param store open; closed with the database
  /// @throws IOException when the log or the store cannot be read, or hold what no crash explains
  public static Database open(Environment environment, ItemStore store, Options options)
      throws IOException {
    NodeFile file = NodeFile.open(environment, options.region, 1, true);
    StorageNode node =
        StorageNode.open(
            new StorageNode.Setup(
                environment,
                options.telemetry,
                store,
                new LocalMessenger<>(
                    new LocalExchange<>(),
                    environment,
                    options.telemetry,
                    RpcLimits.DEFAULT,
                    file.identity()),
                file,
                new Zones(Map.of(1, "a")),
                options.log,
                options.storage));
    return over(environment, List.of(node), new Zones(Map.of(1, "a")), options);
  }

  /// A region, or what one process has of it, over storage nodes that are open. Blocks until the
  /// system partition answers.
  ///
  /// @param nodes the storage nodes in this process, the nearest first; closed with the database
  public static Database over(
      Environment environment, List<StorageNode> nodes, Zones zones, Options options)
      throws IOException {
    boolean open = false;
    try {
      Database database = wired(environment, nodes, zones, options);
      open = true;
      return database;
    } finally {
      if (!open) {
        closeAll(nodes);
      }
    }
  }

  private static Database wired(
      Environment environment, List<StorageNode> nodes, Zones zones, Options options)
      throws IOException {
    RegionReplicas replicas = new RegionReplicas(nodes, zones);
    RequestRouter router = new RequestRouter(environment, options.telemetry, replicas);
    SystemPartition system = new SystemPartition(router, nodes.getFirst().whereabouts()::news);
    boolean isShared = zones.mayGrow() || nodes.size() < zones.zones().size();
    Known known = known(environment, nodes, zones, system, options, isShared);
    Catalogue catalogue = known.catalogue;
    RegionView region = new RegionView(nodes, zones, catalogue);
    CatchUps catchUps = new CatchUps(environment, catalogue);
    nodes.getFirst().whereabouts().tellCatalogue(catchUps::newest);
    @Nullable ArchiveRole archiving =
        options.archive == null
            ? null
            : new ArchiveRole(environment, region, options.archive, known.region, known.ledger);
    Autoadmin autoadmin =
        new Autoadmin(
            new Autoadmin.Setup(
                environment,
                region,
                router,
                system,
                known.dropped,
                known.ledger,
                options.partitionBytesMax,
                isShared,
                archiving == null ? null : archiving::awaitEnd,
                Database::stepFailed));
    TransactionService transactions =
        TransactionService.of(
            environment,
            options.telemetry,
            () -> nodes.stream().flatMap(node -> node.tended().stream()),
            router,
            known.ledger,
            catchUps::isGroup);
    transactions.start();
    CatalogueWatch watch =
        new CatalogueWatch(environment.tasks(), () -> applied(nodes.getFirst()), catalogue);
    if (isShared) {
      watch.start();
    }
    int number = NodeIdentity.node(nodes.getFirst().self());
    Enrolment enrolment =
        new Enrolment(system, zones, number, autoadmin.jobs()::all, environment.tasks());
    if (zones.mayGrow()) {
      enrolment.start();
    }
    ChangeRetention retention = new ChangeRetention(nodes, environment);
    Propagator propagator =
        new Propagator(
            environment,
            nodes,
            router,
            catalogue,
            IndexOptions.DEFAULT.within(options.log.batchBytesMax()),
            options.telemetry);
    FreshReads reads = new FreshReads(nodes, propagator, environment.tasks(), options.indexWait);
    propagator.start();
    retention.add(propagator);
    StreamRetention streams = new StreamRetention(environment.clock(), TableStreams.RETENTION);
    retention.add(streams);
    retention.start();
    if (keepsReplicas(nodes, zones)) {
      autoadmin.start(
          List.of(
              propagator::isDoneWith,
              streams::isDoneWith,
              replica -> !replica.progress().archived().isBehind()));
    }
    ExpirySweeper sweeper =
        new ExpirySweeper(environment, options.telemetry, nodes, catalogue, ExpiryOptions.DEFAULT);
    sweeper.start();
    ExpiryFiller filler =
        new ExpiryFiller(environment, nodes, router, catalogue, ExpiryOptions.DEFAULT);
    filler.start();
    RouterBuckets buckets = new RouterBuckets();
    UseReports reports =
        new UseReports(
            buckets,
            new AdmissionServers(nodes),
            each -> ageSeconds(catalogue, each, environment.clock()),
            environment.tasks());
    reports.start();
    nodes.forEach(node -> node.limits().begin(table -> !ReservedGroups.has(table), known.enforces));
    TableAdmission admission =
        new TableAdmission(buckets, environment.clock(), known.enforces, options.telemetry);
    ItemService items =
        new ItemService(
            catalogue,
            router,
            admission,
            (table, index) -> reads.behind(table.partitioning(), index.partitioning()));
    List<Operation> operations = new ArrayList<>();
    operations.addAll(ItemOperations.of(items, transactions.coordinator(), environment.tasks()));
    operations.addAll(
        StatementOperations.of(items, transactions.coordinator(), environment.tasks()));
    operations.addAll(
        TableOperations.settled(
            environment,
            catalogue,
            replicas,
            new Arns(options.region),
            options.endpoint,
            new TableOperations.Region(
                options.partitions,
                known.enforces,
                archiving == null ? null : archiving.forTables(autoadmin))));
    operations.addAll(
        ScalingOperations.of(
            environment, catalogue, autoadmin.scalings(), new Arns(options.region)));
    operations.addAll(
        StreamOperations.of(
            new StreamReader(catalogue, autoadmin.deleted(), router, environment.clock()),
            new Arns(options.region),
            environment.tasks()));
    RegionFleet fleet =
        new RegionFleet(
            environment,
            region,
            router,
            enrolment,
            autoadmin.jobs(),
            archiving == null ? null : archiving.restoration(autoadmin, new Arns(options.region)));
    operations.addAll(
        AdminOperations.of(
            environment,
            catalogue,
            router,
            group -> replicas.place(group, zones),
            autoadmin.splits()::plan,
            fleet));
    operations.add(
        Operation.onVirtualThread(new ListHotKeys(catalogue, admission), environment.tasks()));
    if (isShared) {
      operations.replaceAll(each -> new SecondLook(each, environment.tasks(), catchUps));
    }
    List<AutoCloseable> parts = new ArrayList<>();
    ArchiveStatus archive = ArchiveStatus.NONE;
    if (archiving != null && keepsReplicas(nodes, zones)) {
      ArchiveRole.Running running = archiving.start(options.telemetry, autoadmin, router);
      parts.addAll(running.parts());
      archive = running.status();
    }
    parts.addAll(
        List.of(
            reports,
            transactions,
            autoadmin,
            watch,
            enrolment,
            propagator,
            retention,
            sweeper,
            filler));
    return new Database(
        parts,
        nodes,
        new Operations(operations, ErrorMembers::write, Database::unexpected),
        new TableSweep(catalogue, router, environment.clock()),
        propagator,
        fleet,
        archive);
  }

  /// Of the table with that number, or with such an index.
  private static long ageSeconds(Catalogue catalogue, long number, Clock clock) {
    @Nullable Table table = catalogue.owner(number);
    long millis = table == null ? 0 : clock.wallMillis() - table.identity().createdMillis();
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, millis));
  }

  /// A process that only routes has no zone among those where replicas are.
  private static boolean keepsReplicas(List<StorageNode> nodes, Zones zones) {
    return nodes.stream().anyMatch(node -> !zones.of(node.self()).isEmpty());
  }

  /// Up to which slot a node has the system partition; −1 where it has none.
  private static long applied(StorageNode node) {
    StorageReplica system = node.replica(SystemPartition.ID);
    if (system != null) {
      // Should it come to lead, others go on with what they know.
      system.followItems();
    }
    return system != null && system.state().isServing() ? system.state().appliedSlot() : -1;
  }

  /// What the system partition has to tell before anything is served.
  ///
  /// @param enforces whether tables are held to their throughput
  /// @param ledger how the transactions' ledger is divided
  /// @param region its own id
  private record Known(
      Catalogue catalogue,
      DroppedNumbers dropped,
      boolean enforces,
      Partitioning ledger,
      String region) {
    /// Blocks.
    ///
    /// @throws ApiException where it does not answer
    static Known of(
        SystemPartition system, Options options, boolean isShared, RandomGenerator random) {
      DroppedNumbers dropped = new DroppedNumbers(system);
      dropped.begin();
      boolean enforces = CapacityDecision.isEnforced(system, options.capacity, isShared);
      Partitioning ledger = LedgerOpening.decide(system, options.partitions);
      String region = RegionId.of(system, () -> HexFormat.of().toHexDigits(random.nextLong()));
      return new Known(Catalogue.open(system), dropped, enforces, ledger, region);
    }
  }

  /// Waits for the system partition to be there and to have a leader.
  private static Known known(
      Environment environment,
      List<StorageNode> nodes,
      Zones zones,
      SystemPartition system,
      Options options,
      boolean isShared)
      throws IOException {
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
      throw new IOException("the node was stopped before the region was there", e);
    }
  }

  /// Without a log that takes entries no node of this process will ever vote.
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

  public Dispatcher dispatcher() {
    return dispatcher;
  }

  /// Deletes at once what has expired of a table; blocks. See [TableSweep#run].
  public long sweep(String table) {
    return sweep.run(table);
  }

  /// The first storage node of this process.
  public StorageNode storage() {
    return nodes.getFirst();
  }

  public List<StorageNode> nodes() {
    return nodes;
  }

  ArchiveStatus archive() {
    return archive;
  }

  /// The nodes of the region and its jobs.
  RegionFleet fleet() {
    return fleet;
  }

  /// Global indexes that follow tables' partitions led here.
  public List<Propagator.Following> indexes() {
    return propagator.following();
  }

  /// Before a planned stop: hands over to other processes what is led here, and goes on to answer
  /// requests. A region within one process has nobody to hand over to. Blocks.
  public void handOver() throws InterruptedException {
    if (nodes.size() == 1) {
      nodes.getFirst().handOver();
    }
  }

  /// Makes everything durable and stops. No request may be in progress.
  @Override
  public void close() throws IOException {
    try {
      for (AutoCloseable part : parts) {
        part.close();
      }
    } catch (IOException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("a part cannot be closed", e);
    }
    closeAll(nodes);
  }

  private static void closeAll(List<StorageNode> nodes) throws IOException {
    nodes.forEach(StorageNode::leave);
    for (StorageNode node : nodes) {
      node.close();
    }
  }

  private static void stepFailed(String table, String status, Exception cause) {
    LOGGER.log(
        System.Logger.Level.WARNING,
        "table " + table + " stays " + status + " for now: " + cause.getMessage());
  }

  private static void unexpected(String operation, Throwable cause) {
    LOGGER.log(System.Logger.Level.ERROR, "unexpected failure in " + operation, cause);
  }
}
