package dev.evenkeel.node;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.CapacitySettings;
import dev.evenkeel.config.MonitoringSettings;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsFixture;
import dev.evenkeel.control.alarm.BudgetRules;
import dev.evenkeel.control.epoch.EpochOptions;
import dev.evenkeel.control.monitor.MonitoringOptions;
import dev.evenkeel.control.status.EncryptionStatus;
import dev.evenkeel.control.status.HealthMonitor;
import dev.evenkeel.control.status.RegionHealth;
import dev.evenkeel.control.trigger.TriggerOptions;
import dev.evenkeel.data.model.CapacityMode;
import dev.evenkeel.data.monitoring.AlarmReceiver;
import dev.evenkeel.data.monitoring.AlarmReceivers;
import dev.evenkeel.engine.rpc.Affiliation;
import dev.evenkeel.engine.rpc.LocalExchange;
import dev.evenkeel.engine.rpc.LocalMessenger;
import dev.evenkeel.engine.rpc.RpcLimits;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.table.TableOperations;
import dev.evenkeel.frontend.auth.AccessKeys;
import dev.evenkeel.frontend.auth.Issuer;
import dev.evenkeel.frontend.iam.Iam;
import dev.evenkeel.node.wiring.ArchiveWiring;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.node.wiring.GlobalWiring;
import dev.evenkeel.node.wiring.LiveSettings;
import dev.evenkeel.node.wiring.MonitoringWiring;
import dev.evenkeel.platform.encryption.EncryptedStore;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.runtime.MemoryBucket;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.telemetry.LogThreshold;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.NodeFile;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.replication.vector.VectorMemory;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.globaltable.GlobalTables;
import dev.evenkeel.service.globaltable.send.SendOptions;
import dev.evenkeel.service.scrub.ScrubOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Opens a [Database] with test defaults: one partition of unlimited size per table, throughput
/// that is counted but not enforced, and no archive.
public final class DatabaseBuilder {
  /// Short, so that jobs make progress between the many crashes of a simulation.
  public static final Backoff CRASH_PAUSES = Backoff.ofMillis(100, 2_000);

  private static final Settings DEFAULTS = SettingsFixture.of(Path.of("unused"));

  private Backoff crashPauses = CRASH_PAUSES;

  private final String region;
  private final TableOperations.Endpoint endpoint;
  private final Telemetry telemetry;
  private final LogOptions log;
  private final StorageOptions storage;
  private final Duration indexWait;
  private final long partitionBytesMax;
  private int partitions;

  private @Nullable LiveSettings settings;
  private AccessKeys keys = initialKeys();
  private Affiliation affiliation = Affiliation.inMemory();
  private CapacityMode capacity = CapacityMode.COUNT;
  private ScrubOptions scrub =
      new ScrubOptions(Duration.ofDays(1), Long.MAX_VALUE, ScrubOptions.POLL_INTERVAL);
  private ArchiveWiring.@Nullable Options archive;
  private @Nullable Function<ObjectStore, EncryptedStore> encryption;
  private @Nullable EncryptedStore encrypted;
  private Map<String, ObjectStore> sources = Map.of();
  private TriggerOptions triggers = TriggerOptions.NONE;
  private EpochOptions epoch = new EpochOptions(null, "", "", false, _ -> {}, () -> {});
  private VectorMemory.Limits vectors = VectorMemory.Limits.of(256L << 20);
  private MonitoringOptions monitoring = monitoring(Duration.ZERO, null);

  private GlobalWiring.Options global =
      new GlobalWiring.Options(
          (to, _, _) -> {
            throw new IOException("cannot reach " + to);
          },
          GlobalTables.Timing.DEFAULT,
          SendOptions.ofScrubRate(32 << 20),
          null);

  public DatabaseBuilder(
      String region,
      TableOperations.Endpoint endpoint,
      Telemetry telemetry,
      LogOptions log,
      StorageOptions storage,
      Duration indexWait,
      int partitions,
      long partitionBytesMax) {
    this.region = region;
    this.endpoint = endpoint;
    this.telemetry = telemetry;
    this.log = log;
    this.storage = storage;
    this.indexWait = indexWait;
    this.partitions = partitions;
    this.partitionBytesMax = partitionBytesMax;
  }

  /// Uses an unauthenticated endpoint at the given address. Global index reads do not wait.
  public DatabaseBuilder(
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

  public DatabaseBuilder withPartitions(int count) {
    partitions = count;
    return this;
  }

  public DatabaseBuilder withAffiliation(Affiliation cluster) {
    affiliation = cluster;
    return this;
  }

  public DatabaseBuilder withSettings(LiveSettings live) {
    settings = live;
    return this;
  }

  public DatabaseBuilder withKeys(AccessKeys shared) {
    keys = shared;
    return this;
  }

  public DatabaseBuilder withScrub(ScrubOptions options) {
    scrub = options;
    return this;
  }

  /// Returns the default targets, with the given length of history.
  public static MonitoringOptions monitoring(Duration history, @Nullable AlarmReceiver webhook) {
    return new MonitoringOptions(
        new BudgetRules(0.9999, Duration.ofMillis(500)),
        history,
        100,
        true,
        () -> new AlarmReceivers(webhook, List.of()),
        new LogThreshold(_ -> {}));
  }

  /// Returns the health monitor that a real process would run.
  public static HealthMonitor healthMonitor(Database database, Zones zones, Consumer<String> log) {
    RegionHealth health = database.status("local", zones).health();
    return new HealthMonitor(() -> health.report(database.verdicts().recent()), log, log);
  }

  public DatabaseBuilder withMonitoring(MonitoringOptions options) {
    monitoring = options;
    return this;
  }

  /// @param options null keeps the default, with which no peer is reachable
  public DatabaseBuilder withGlobal(GlobalWiring.@Nullable Options options) {
    global = options == null ? global : options;
    return this;
  }

  public DatabaseBuilder withVectors(VectorMemory.Limits limits) {
    vectors = limits;
    return this;
  }

  public DatabaseBuilder withTriggers(TriggerOptions options) {
    triggers = options;
    return this;
  }

  public DatabaseBuilder withEpoch(EpochOptions options) {
    epoch = options;
    return this;
  }

  public DatabaseBuilder withCapacity(CapacityMode mode) {
    capacity = mode;
    return this;
  }

  /// Call this before [#withArchive].
  public DatabaseBuilder withProtection(
      EncryptedStore.@Nullable Keys encryptionKeys,
      Clock clock,
      Map<String, ObjectStore> otherArchives) {
    encryption =
        encryptionKeys == null
            ? null
            : objects -> new EncryptedStore(objects, encryptionKeys, clock);
    sources = otherArchives;
    return this;
  }

  public DatabaseBuilder withArchive(
      ObjectStore objects, ArchiveOptions options, ScratchStore.Opener stores) {
    encrypted = encryption == null ? null : encryption.apply(objects);
    archive =
        new ArchiveWiring.Options(
            encrypted == null ? objects : encrypted,
            options,
            stores,
            name -> MemoryBucket.in(objects, name),
            sources,
            true);
    return this;
  }

  public DatabaseBuilder withCrashPauses(Backoff pauses) {
    crashPauses = pauses;
    return this;
  }

  /// Returns the cluster settings whose own values are those of the given options. Tests need
  /// values that no parser accepts.
  public static LiveSettings settings(
      StorageOptions storage,
      int partitions,
      long partitionBytesMax,
      @Nullable Duration shardLifetime,
      ScrubOptions scrub,
      ArchiveOptions archive,
      MonitoringOptions monitoring) {
    return new LiveSettings(
        DEFAULTS
            .with(NodeSettings.LEADER_ZONES, storage.leaderZones().get())
            .with(RepairSettings.REBUILD_AFTER, storage.rebuildAfter().get())
            .with(RepairSettings.SCRUB_INTERVAL, scrub.interval())
            .with(CapacitySettings.PARTITIONS, partitions)
            .with(CapacitySettings.PARTITION_MAX, partitionBytesMax)
            .with(CapacitySettings.SHARD_LIFETIME, shardLifetime)
            .with(BackupSettings.ARCHIVE_INTERVAL, archive.timing().archiveInterval())
            .with(BackupSettings.ARCHIVE_COMPARED, archive.timing().verifyInterval())
            .with(MonitoringSettings.AVAILABILITY_TARGET, monitoring.rules().target())
            .with(MonitoringSettings.LATENCY_TARGET, monitoring.rules().latencyTarget())
            .with(MonitoringSettings.AVAILABILITY_DAYS, monitoring.retention())
            .with(MonitoringSettings.METRICS_TABLES_MAX, monitoring.tableLabelsMax())
            .with(MonitoringSettings.NO_MITIGATION, !monitoring.mitigates()));
  }

  public Database.Options options() {
    ArchiveOptions archived = archive == null ? ArchiveOptions.DEFAULT : archive.log();
    LiveSettings live =
        settings != null
            ? settings
            : settings(storage, partitions, partitionBytesMax, null, scrub, archived, monitoring);
    return new Database.Options(
        region,
        endpoint,
        telemetry,
        log,
        storage,
        indexWait,
        capacity,
        archive,
        new EncryptionStatus.Options(
            encrypted, false, EncryptionStatus.Storage.DATA_DIRECTORY_AND_ARCHIVE),
        affiliation,
        scrub,
        List.of(),
        MonitoringWiring.options(live, monitoring.receivers(), monitoring.logThreshold()),
        iam(),
        global,
        triggers,
        epoch,
        vectors,
        crashPauses,
        null,
        false,
        live);
  }

  /// Every database has the same cluster secret, as if the nodes had shared it.
  public static AccessKeys initialKeys() {
    AccessKeys keys = AccessKeys.inMemory(RealEnvironment.CLOCK);
    try {
      keys.merge("iam.TEST 1 0 0123456789abcdef0123456789abcdef monitoring\n");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return keys;
  }

  private Iam.Options iam() {
    return new Iam.Options(
        keys,
        new Issuer(keys, null),
        url -> {
          throw new IOException("cannot reach " + url);
        },
        null,
        Optional::empty);
  }

  /// Opens a single-zone region on one disk, recovering the state of any previous run. Blocks.
  ///
  /// @param store an open store, which is closed with the database
  public static Database open(Environment environment, ItemStore store, DatabaseBuilder builder)
      throws IOException {
    NodeFile file = NodeFile.open(environment, builder.region, 1, true);
    Zones zones = new Zones(Map.of(1, "a"));
    StorageNode node =
        StorageNode.open(
            new StorageNode.Setup(
                environment,
                builder.telemetry,
                store,
                new LocalMessenger<>(
                    new LocalExchange<>(),
                    environment,
                    builder.telemetry,
                    RpcLimits.DEFAULT,
                    file.identity()),
                file,
                zones,
                builder.log,
                builder.storage));
    return Database.over(environment, List.of(node), zones, builder.options());
  }
}
