package dev.evenkeel.node;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.health.VerdictService;
import dev.evenkeel.control.status.ArchiveStatus;
import dev.evenkeel.control.status.Readiness;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.expiry.TableSweep;
import dev.evenkeel.service.index.Propagator;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The assembled database: log, store, replicas, router, catalogue, autoadmin and API operations.
/// Production and simulation use the same wiring and differ only in the environment and the store.
public final class Database implements AutoCloseable {
  private final List<AutoCloseable> components;
  private final List<StorageNode> nodes;
  private final Dispatcher dispatcher;
  private final TableSweep sweep;
  private final Propagator propagator;
  private final RegionFleet fleet;
  private final ArchiveStatus archive;
  private final Readiness readiness;

  /// Settings for a database.
  ///
  /// @param region the region name used in ARNs
  /// @param endpoint describes the client endpoint; queried on each use
  /// @param indexWait the maximum time a global index read waits for earlier commits; zero in a
  ///   multi-node cluster
  /// @param partitions the minimum partition count of new tables and indexes
  /// @param partitionBytesMax the size above which a partition is split; 0 for no limit
  /// @param capacity whether table throughput limits are enforced
  /// @param archive the archive for logs and backups; null if there is none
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
      ArchiveWiring.@Nullable Options archive) {
    /// Creates options with no archive and with throughput counted but not enforced.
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

    /// Creates options for an unauthenticated endpoint at the given address. Global index reads do
    /// not wait, and tables have one partition of unlimited size.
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

    /// Returns a copy with the given throughput enforcement mode.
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

    /// Returns a copy that archives to the given object store.
    public Options withArchive(
        ObjectStore objects, ArchiveOptions archived, ScratchStore.Opener stores) {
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
          new ArchiveWiring.Options(objects, archived, stores));
    }
  }

  Database(
      List<AutoCloseable> components,
      List<StorageNode> nodes,
      Dispatcher dispatcher,
      TableSweep sweep,
      Propagator propagator,
      RegionFleet fleet,
      ArchiveStatus archive,
      Readiness readiness) {
    this.readiness = readiness;
    this.archive = archive;
    this.fleet = fleet;
    this.components = components;
    this.nodes = nodes;
    this.dispatcher = dispatcher;
    this.sweep = sweep;
    this.propagator = propagator;
  }

  /// Opens a single-zone region on one disk, recovering the state of any previous run. Blocks.
  ///
  /// @param store an open store, which is closed with the database
  /// @throws IOException if the log or store is unreadable, or corrupt in a way that a crash cannot
  ///   explain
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

  /// Opens this process's part of a region on top of open storage nodes. Blocks until the system
  /// partition responds.
  ///
  /// @param nodes the storage nodes in this process, nearest first; closed with the database
  public static Database over(
      Environment environment, List<StorageNode> nodes, Zones zones, Options options)
      throws IOException {
    boolean open = false;
    try {
      Database database = new Wiring(environment, nodes, zones, options).start();
      open = true;
      return database;
    } finally {
      if (!open) {
        closeAll(nodes);
      }
    }
  }

  public Dispatcher dispatcher() {
    return dispatcher;
  }

  /// Deletes a table's expired items immediately. Blocks. See [TableSweep#run].
  public long sweep(String table) {
    return sweep.run(table);
  }

  /// Returns the first storage node in this process.
  public StorageNode storage() {
    return nodes.getFirst();
  }

  public List<StorageNode> nodes() {
    return nodes;
  }

  public Readiness readiness() {
    return readiness;
  }

  ArchiveStatus archive() {
    return archive;
  }

  /// Creates the source of the `/status` report.
  RegionStatus status(String region, Zones zones) {
    return new RegionStatus(region, zones, nodes, this::indexes, fleet, archive);
  }

  /// Returns the operator's view of the region's nodes and jobs.
  RegionFleet fleet() {
    return fleet;
  }

  /// Returns the source of the region's health verdict.
  public VerdictService verdicts() {
    return fleet.verdicts();
  }

  /// Returns the progress of the global indexes that follow locally led partitions.
  public List<Propagator.IndexProgress> indexes() {
    return propagator.progress();
  }

  /// Transfers leadership to other processes before a planned stop, while continuing to serve
  /// requests. Does nothing in a single-process region. Blocks.
  public void drainLeadership() throws InterruptedException {
    if (nodes.size() == 1) {
      nodes.getFirst().drainLeadership();
    }
  }

  /// Makes everything durable and stops. No request may be in progress.
  @Override
  public void close() throws IOException {
    try {
      for (AutoCloseable component : components) {
        component.close();
      }
    } catch (IOException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("cannot close a component", e);
    }
    closeAll(nodes);
  }

  private static void closeAll(List<StorageNode> nodes) throws IOException {
    nodes.forEach(StorageNode::leave);
    for (StorageNode node : nodes) {
      node.close();
    }
  }
}
