package dev.evenkeel.node;

import dev.evenkeel.api.Dispatcher;
import dev.evenkeel.api.table.TableOperations;
import dev.evenkeel.archive.ArchiveOptions;
import dev.evenkeel.archive.Scratch;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.expiry.TableSweep;
import dev.evenkeel.index.Propagator;
import dev.evenkeel.model.CapacityMode;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.LocalExchange;
import dev.evenkeel.rpc.LocalMessenger;
import dev.evenkeel.rpc.RpcLimits;
import dev.evenkeel.storage.ItemStore;
import dev.evenkeel.storagenode.NodeFile;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Everything between the operations and the disk, wired: log and store, replicas, router,
/// catalogue, autoadmin, operations. The same in production and in simulation; only the environment
/// and the store differ.
public final class Database implements AutoCloseable {
  private final List<AutoCloseable> parts;
  private final List<StorageNode> nodes;
  private final Dispatcher dispatcher;
  private final TableSweep sweep;
  private final Propagator propagator;
  private final RegionFleet fleet;
  private final ArchiveStatus archive;
  private final Readiness readiness;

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

  Database(
      List<AutoCloseable> parts,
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

  public Readiness readiness() {
    return readiness;
  }

  ArchiveStatus archive() {
    return archive;
  }

  /// The nodes of the region and its jobs.
  RegionFleet fleet() {
    return fleet;
  }

  /// The source of the region's health verdict.
  public VerdictService verdicts() {
    return fleet.verdicts();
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
}
