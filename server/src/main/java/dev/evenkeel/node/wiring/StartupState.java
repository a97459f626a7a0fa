package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.RegionHistory;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.control.autoadmin.table.Bootstrap;
import dev.evenkeel.control.autoadmin.table.CapacityDecision;
import dev.evenkeel.control.autoadmin.table.LedgerBootstrap;
import dev.evenkeel.control.memory.HeapLimits;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.ClusterIdentity;
import dev.evenkeel.node.wiring.Database.Options;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.Heap;
import dev.evenkeel.platform.task.LogThrottle;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.archive.ArchiveRecords;
import java.io.IOException;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// The state that must be read from the system partition before any request is served.
///
/// @param enforces whether table throughput limits are enforced
record StartupState(
    String regionId,
    ClusterVersion version,
    Catalogue catalogue,
    Tombstones tombstones,
    boolean enforces,
    RegionHistory history,
    ArchiveRecords archiveRecords,
    SettingStore settings) {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// Reads the state, initializing it in a new region. Blocks.
  ///
  /// @throws ApiException if the system partition does not respond
  /// @throws IOException if the system partition belongs to another cluster, or does not fit
  private static StartupState of(
      SystemPartition system,
      Heap heap,
      Options options,
      boolean isMultiProcess,
      RandomGenerator random,
      Clock time)
      throws IOException {
    ClusterIdentity cluster = options.affiliation().identity();
    ClusterVersion version = new ClusterVersion(system);
    if (cluster.stage() == ClusterIdentity.Stage.BOOTSTRAPPING) {
      version.raise(ClusterVersion.State.at(cluster.versionMin()));
    }
    String id = RegionId.of(system, () -> cluster.hasId() ? cluster.id() : RegionId.random(random));
    options.affiliation().confirm(id);
    String region = ClusterId.parse(id).region();
    migrate(version, options.affiliation());
    Tombstones tombstones = new Tombstones(system);
    tombstones.initialize();
    boolean enforces = CapacityDecision.isEnforced(system, options.capacity(), isMultiProcess);
    LedgerBootstrap.decide(system, options.settings().atStartup().get(CapacitySettings.PARTITIONS));
    HeapLimits.requireLoadable(system, heap);
    Catalogue catalogue = Catalogue.open(system);
    RegionHistory history =
        new RegionHistory(
            system,
            catalogue,
            region,
            new RegionHistory.Run(random.nextLong(), time.wallMicros()),
            options.retention().counts().runs());
    return new StartupState(
        region,
        version,
        catalogue,
        tombstones,
        enforces,
        history,
        new ArchiveRecords(system, history, time, options.retention()),
        new SettingStore(system, catalogue, options.settings()::apply));
  }

  /// Raises the version of data that an older release wrote. Its formats stay readable, so nothing
  /// is rewritten. The directory is marked first: after a crash in between, the older release
  /// cannot open it, and the next start repeats both steps.
  private static void migrate(ClusterVersion version, Affiliation affiliation) throws IOException {
    int stored = version.refresh().current();
    affiliation.require(Feature.OLDEST);
    affiliation.save();
    if (stored < Feature.OLDEST) {
      version.raise(ClusterVersion.State.at(Feature.OLDEST));
      LOGGER.log(
          System.Logger.Level.INFO,
          "migrated the data from cluster version " + stored + " to " + Feature.OLDEST);
    }
  }

  /// Waits until the system partition exists and has a leader, then reads the startup state.
  static StartupState await(
      Environment environment,
      LocalNodes nodes,
      Zones zones,
      SystemPartition system,
      Options options,
      boolean isMultiProcess)
      throws IOException {
    try {
      new Bootstrap(environment, options.affiliation(), nodes.first(), zones, SystemPartition.ID)
          .run();
      LogThrottle logThrottle = new LogThrottle();
      RandomGenerator random = environment.entropy().stream("region-id");
      while (true) {
        try {
          return StartupState.of(
              system,
              environment.memory().heap(),
              options,
              isMultiProcess,
              random,
              nodes.peers().time());
        } catch (ApiException e) {
          requireLog(nodes);
          String reason = "waiting for a quorum: " + e.getMessage();
          if (logThrottle.isNew(reason, environment.clock().monotonicNanos())) {
            LOGGER.log(System.Logger.Level.INFO, reason);
          }
          environment.tasks().pause(POLL_INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node was stopped before the region became available", e);
    }
  }

  /// Fails if the log of every local node has failed, because none of them could ever vote.
  private static void requireLog(LocalNodes nodes) throws IOException {
    IOException failure = null;
    for (StorageNode node : nodes) {
      failure = node.log().failure();
      if (failure == null) {
        return;
      }
    }
    throw new IOException("the log failed", failure);
  }
}
