package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.epoch.EpochOptions;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.health.UpdateReadiness;
import dev.evenkeel.control.health.VerdictService;
import dev.evenkeel.control.monitor.Monitoring;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.control.settings.SettingsSurvey;
import dev.evenkeel.control.status.ArchiveStatus;
import dev.evenkeel.control.status.DisasterStatus;
import dev.evenkeel.control.status.EncryptionStatus;
import dev.evenkeel.control.status.LimitWarnings;
import dev.evenkeel.control.status.Readiness;
import dev.evenkeel.control.status.RegionStatus;
import dev.evenkeel.control.status.ReplicationStatus;
import dev.evenkeel.control.status.ScrubStatus;
import dev.evenkeel.control.testing.TestSession;
import dev.evenkeel.control.trigger.TriggerOptions;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Dispatcher;
import dev.evenkeel.frontend.api.admin.Upgrades;
import dev.evenkeel.frontend.api.backup.DeletedTableRecovery;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.task.CrashGuard;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.service.archive.ArchiveGuard;
import dev.evenkeel.service.expiry.TableSweep;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.index.Propagator;
import dev.evenkeel.service.scrub.NodeRepair;
import dev.evenkeel.service.scrub.ScrubOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The assembled database: log, store, replicas, router, catalogue, autoadmin and API operations.
/// Production and simulation use the same wiring and differ only in the environment and the store.
public final class Database implements AutoCloseable {
  private final Lifecycle lifecycle;
  private final LocalNodes nodes;
  private final Dispatcher dispatcher;
  private final TableSweep sweep;
  private final Propagator propagator;
  private final RegionFleet fleet;
  private final DisasterStatus disaster;
  private final @Nullable ArchiveGuard archiveGuard;
  private final DeletedTableRecovery deletedTables;
  private final ScrubStatus scrub;
  private final Readiness readiness;
  private final Upgrades upgrades;
  private final Catalogue catalogue;
  private final LimitWarnings limits;
  private final EncryptionStatus encryption;
  private final Monitoring monitoring;
  private final CrashGuard crashes;
  private final SettingsSurvey settings;
  private final Runnable onInitialized;
  private final Iam iam;
  private final GlobalTables globalTables;

  /// Settings for a database.
  ///
  /// @param region the region name used in ARNs
  /// @param endpoint describes the client endpoint; queried on each use
  /// @param indexWait the maximum time a global index read waits for earlier commits; zero in a
  ///   multi-node cluster
  /// @param capacity whether table throughput limits are enforced
  /// @param archive the archive for logs and backups; null if there is none
  /// @param affiliation the cluster that this process belongs to; shared with its messenger
  /// @param repairs one for each local node, or none if the nodes have no files
  /// @param crashPauses the lengths of the pauses of the [CrashGuard]
  /// @param testSession null without test controls
  /// @param isLikeAws whether AWS's timing and limits apply after [Database#onInitialized]
  /// @param settings overrides some of the other options; see [SettingsWiring]
  public record Options(
      String region,
      TableOperations.Endpoint endpoint,
      Telemetry telemetry,
      LogOptions log,
      StorageOptions storage,
      Duration indexWait,
      CapacityMode capacity,
      ArchiveWiring.@Nullable Options archive,
      EncryptionStatus.Options encryption,
      Affiliation affiliation,
      ScrubOptions scrub,
      List<NodeRepair> repairs,
      Supplier<MonitoringOptions> monitoring,
      Iam.Options iam,
      GlobalWiring.Options global,
      TriggerOptions triggers,
      EpochOptions epoch,
      VectorMemory.Limits vectors,
      Backoff crashPauses,
      @Nullable TestSession testSession,
      boolean isLikeAws,
      LiveSettings settings) {
    RetentionLimits retention() {
      return storage.retention();
    }
  }

  Database(
      Lifecycle lifecycle,
      LocalNodes nodes,
      Dispatcher dispatcher,
      TableSweep sweep,
      Propagator propagator,
      RegionFleet fleet,
      DisasterStatus disaster,
      @Nullable ArchiveGuard archiveGuard,
      DeletedTableRecovery deletedTables,
      ScrubStatus scrub,
      Readiness readiness,
      Upgrades upgrades,
      Catalogue catalogue,
      LimitWarnings limits,
      Monitoring monitoring,
      Iam iam,
      GlobalTables globalTables,
      EncryptionStatus encryption,
      CrashGuard crashes,
      SettingsSurvey settings,
      Runnable onInitialized) {
    this.onInitialized = onInitialized;
    this.settings = settings;
    this.crashes = crashes;
    this.encryption = encryption;
    this.globalTables = globalTables;
    this.iam = iam;
    this.monitoring = monitoring;
    this.limits = limits;
    this.upgrades = upgrades;
    this.catalogue = catalogue;
    this.readiness = readiness;
    this.disaster = disaster;
    this.archiveGuard = archiveGuard;
    this.deletedTables = deletedTables;
    this.scrub = scrub;
    this.fleet = fleet;
    this.lifecycle = lifecycle;
    this.nodes = nodes;
    this.dispatcher = dispatcher;
    this.sweep = sweep;
    this.propagator = propagator;
  }

  /// Opens this process's part of a region on top of open storage nodes. Blocks until the system
  /// partition responds.
  ///
  /// @param nodes the storage nodes in this process, nearest first; closed with the database
  public static Database over(
      Environment environment, List<StorageNode> nodes, Zones zones, Options options)
      throws IOException {
    LocalNodes local = new LocalNodes(nodes);
    Lifecycle lifecycle = new Lifecycle();
    boolean open = false;
    try {
      Database database =
          new Wiring(new Foundation(environment, local, zones, options, lifecycle)).start();
      open = true;
      return database;
    } finally {
      if (!open) {
        lifecycle.close();
        local.close();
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
    return nodes.first();
  }

  public LocalNodes nodes() {
    return nodes;
  }

  public Catalogue catalogue() {
    return catalogue;
  }

  public DeletedTableRecovery deletedTables() {
    return deletedTables;
  }

  public Iam iam() {
    return iam;
  }

  public GlobalTables globalTables() {
    return globalTables;
  }

  public Readiness readiness() {
    return readiness;
  }

  public Monitoring monitoring() {
    return monitoring;
  }

  public Upgrades upgrades() {
    return upgrades;
  }

  /// Whether no table has ever been created. Blocks.
  public boolean isUnused() {
    return catalogue.isUnused();
  }

  /// Fails if this process's archive is not the cluster's. Blocks.
  public void requireOwnArchive() throws IOException {
    if (archiveGuard != null) {
      archiveGuard.requireAdmission();
    }
  }

  ArchiveStatus archive() {
    return disaster.archive();
  }

  /// Creates the source of the `/status` report.
  public RegionStatus status(String region, Zones zones) {
    return new RegionStatus(
        region,
        zones,
        nodes,
        this::indexes,
        fleet,
        disaster,
        scrub,
        new ReplicationStatus(globalTables),
        limits,
        encryption);
  }

  /// Returns the settings in which the processes differ. Blocks.
  public StatusReport.Settings compareSettings() {
    return settings.compare();
  }

  /// Returns the operator's view of the region's nodes and jobs.
  public RegionFleet fleet() {
    return fleet;
  }

  public UpdateReadiness updateReadiness() {
    return fleet.updateReadiness();
  }

  /// Returns the source of the region's health verdict.
  public VerdictService verdicts() {
    return fleet.verdicts();
  }

  /// Call after the initial tables have been loaded, and before clients are served. Blocks.
  public void onInitialized() {
    onInitialized.run();
  }

  /// Call once the process serves clients. Until then, other processes do not count its replicas as
  /// healthy.
  public void announceServing() {
    nodes.peers().announceServing(verdicts()::respond);
  }

  /// Returns the progress of the global indexes that follow locally led partitions.
  public List<Propagator.IndexProgress> indexes() {
    return propagator.progress();
  }

  /// Prepares a planned stop while continuing to serve requests: records that it is not a crash,
  /// and transfers leadership to any other processes. Blocks.
  public void drainLeadership() throws InterruptedException {
    crashes.onPlannedStop();
    if (nodes.size() == 1) {
      nodes.first().drainLeadership();
    }
  }

  /// Makes everything durable and stops. No request may be in progress.
  @Override
  public void close() throws IOException {
    lifecycle.close();
    nodes.close();
  }
}
