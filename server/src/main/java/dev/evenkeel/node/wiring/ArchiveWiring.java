package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.CatalogueWatch;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.catalogue.DeletionMarks;
import dev.evenkeel.cluster.catalogue.IamStore;
import dev.evenkeel.cluster.catalogue.RegionId;
import dev.evenkeel.cluster.catalogue.ScrubFinding;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.BackupSettings;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.config.RepairSettings;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.TestSettings;
import dev.evenkeel.control.autoadmin.Autoadmin;
import dev.evenkeel.control.backups.ScheduleRunner;
import dev.evenkeel.control.fleet.RegionRestorer;
import dev.evenkeel.control.fleet.RestoredKeys;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.control.status.ArchiveStatus;
import dev.evenkeel.control.status.RecoveryPoint;
import dev.evenkeel.control.trigger.Triggers;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.frontend.api.Arns;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.backup.RestorableTimes;
import dev.evenkeel.node.directory.ScratchDirectory;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.file.FileModes;
import dev.evenkeel.platform.runtime.FileObjectStore;
import dev.evenkeel.platform.runtime.MemoryObjectStore;
import dev.evenkeel.platform.runtime.S3Bucket;
import dev.evenkeel.platform.runtime.S3ObjectStore;
import dev.evenkeel.platform.task.Lifecycle;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.replication.replica.DiskReserve;
import dev.evenkeel.replication.storagenode.ArchiveBacklog;
import dev.evenkeel.replication.storagenode.StorageOptions;
import dev.evenkeel.service.archive.ArchiveAuditor;
import dev.evenkeel.service.archive.ArchiveCleaner;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.archive.ArchiveGuard;
import dev.evenkeel.service.archive.ArchiveOptions;
import dev.evenkeel.service.archive.ArchiveReaders;
import dev.evenkeel.service.archive.ArchiveRecords;
import dev.evenkeel.service.archive.ArchivedRegions;
import dev.evenkeel.service.archive.GuardedArchive;
import dev.evenkeel.service.archive.LatestStates;
import dev.evenkeel.service.archive.LogArchiver;
import dev.evenkeel.service.archive.RecoveryWindowCache;
import dev.evenkeel.service.archive.ReferenceReplicas;
import dev.evenkeel.service.archive.ScratchStore;
import dev.evenkeel.service.archive.SpaceMonitor;
import dev.evenkeel.service.backup.BackupPositioner;
import dev.evenkeel.service.backup.BackupWriter;
import dev.evenkeel.service.backup.HeldSnapshots;
import dev.evenkeel.service.backup.Preloader;
import dev.evenkeel.service.backup.RestoreCoordinator;
import dev.evenkeel.service.transaction.LiveOutcomes;
import dev.evenkeel.service.transfer.ImportErrors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Configures the archive and starts its background tasks in this process.
public final class ArchiveWiring {
  /// By default, an archive in the data directory may use the disk's size divided by this number.
  private static final int DISK_DIVISOR = 5;

  /// How long another process may take to be notified of a change of the catalogue, and to read it.
  private static final Duration NETWORK_LAG = Duration.ofMillis(180);

  private static final List<String> DIRECTORIES =
      List.of("archives", "backups", "encryption", "imports", "keys", "recoveries", "regions");

  private final Foundation base;
  private final Environment environment;
  private final RegionView region;
  private final Options options;
  private final Supplier<ArchiveOptions> live;
  private final RetentionLimits retention;
  private final ClusterVersion version;
  private final SpaceMonitor space;
  private final ArchiveGuard guard;
  private final ObjectStore objects;
  private final ArchiveRecords records;
  private final ArchiveReaders readers;
  private final ScrubStore scrubs;
  private final DeletionMarks marks;
  private final RecoveryWindowCache windows;

  /// Includes this process's own report once its tasks have started.
  private volatile ArchiveStatus status;

  /// Null until the tasks have started.
  private @Nullable ReferenceReplicas references;

  ArchiveWiring(Foundation base, Options options, ScrubStore scrubs) throws IOException {
    this.base = base;
    this.marks = new DeletionMarks(base.system);
    this.scrubs = scrubs;
    this.environment = base.environment;
    this.region = base.region;
    this.options = options;
    this.retention = base.options.retention();
    this.live = SettingsWiring.archive(base.live, options.log, retention);
    this.version = base.startupState.version();
    this.records = base.startupState.archiveRecords();
    ArchiveGuard.Setup setup =
        new ArchiveGuard.Setup(
            base.environment,
            base.nodes,
            base.zones,
            base.system,
            base.catalogue,
            base.startupState.archiveRecords(),
            options.log,
            base.options.epoch().fingerprint());
    this.space = new SpaceMonitor(options.objects, environment.clock());
    this.guard = new ArchiveGuard(setup, space, options.isChangeConfirmed);
    guard.requireStartable();
    this.objects = new GuardedArchive(space, guard);
    this.readers =
        new ArchiveReaders(
            environment,
            objects,
            options.stores,
            records::cachedTimelineId,
            options.sources,
            records::raiseAlarm);
    this.windows =
        new RecoveryWindowCache(
            environment.tasks(),
            region.peers().time(),
            objects,
            records,
            options.log,
            retention,
            region.catalogue()::ledger);
    this.status = new ArchiveStatus(region.localNodes(), () -> null);
    base.lifecycle.add(readers);
  }

  /// Returns the archive, which fails unless it is the cluster's.
  ObjectStore objects() {
    return objects;
  }

  ArchiveGuard guard() {
    return guard;
  }

  /// Returns the report of a process that stores no replicas, or null if it has no problem.
  @Nullable ArchiveReport routerReport() {
    String problem = guard.problem();
    return problem.isEmpty() ? null : new ArchiveReport(0, 0, 0, problem, false, Long.MAX_VALUE);
  }

  DeletionMarks marks() {
    return marks;
  }

  @Nullable ReferenceReplicas references() {
    return references;
  }

  ArchivedRegions regions() {
    return new ArchivedRegions(objects, readers, options.stores);
  }

  private String timeline() {
    return records.timeline().id();
  }

  private boolean isFull() {
    return status.isFull();
  }

  /// Returns the storage options that the given settings imply.
  public static StorageOptions storage(Settings settings) {
    double copied = (double) settings.get(RepairSettings.COPY_MAX);
    StorageOptions options =
        StorageOptions.DEFAULT
            .withLimits(
                settings.isConfigured(RepairSettings.COPY_MAX)
                    ? Pace.Limit.always(copied)
                    : Pace.Limit.underLoad(copied),
                StorageOptions.DEFAULT.logSegmentsMax() * segmentDivisor(settings))
            .withSites(
                settings.get(NodeSettings.ZONE_ROUND_TRIP), settings.get(NodeSettings.LEADER_ZONES))
            .withRetention(
                settings.get(TestSettings.SHORT_RETENTION)
                    ? RetentionLimits.SHORT
                    : RetentionLimits.DEFAULT);
    return settings.archive() instanceof ArchiveLocation.None
        ? options
        : options.withArchiveBacklog(backlog(settings));
  }

  /// Returns the log options that the given settings imply.
  public static LogOptions log(Settings settings) {
    return settings.inMemory() ? LogOptions.DEFAULT.inMemory() : logOnDisk(settings);
  }

  private static LogOptions logOnDisk(Settings settings) {
    return settings.get(TestSettings.SHORT_RETENTION)
        ? LogOptions.DEFAULT.small()
        : LogOptions.DEFAULT.withSegmentsDividedBy(segmentDivisor(settings));
  }

  /// Even an idle log has two segments, and a single process has a log for each zone, so its
  /// segments are smaller.
  private static int segmentDivisor(Settings settings) {
    return settings.member() == null
            && !settings.inMemory()
            && !settings.get(TestSettings.SHORT_RETENTION)
        ? 4
        : 1;
  }

  private static ArchiveBacklog backlog(Settings settings) {

    long segments =
        settings.get(BackupSettings.ARCHIVE_BACKLOG_MAX) / logOnDisk(settings).segmentBytes();
    return new ArchiveBacklog(
        Math.toIntExact(Math.min(segments, Integer.MAX_VALUE)),
        settings.get(BackupSettings.ARCHIVE_FULL));
  }

  /// Opens the configured object store without its encryption, or returns null if there is no
  /// archive.
  ///
  /// @param lifecycle takes ownership of the store if it needs closing
  public static @Nullable ObjectStore open(Settings settings, Lifecycle lifecycle) {
    return open(settings.archive(), settings, lifecycle);
  }

  static @Nullable ObjectStore open(
      ArchiveLocation location, Settings settings, Lifecycle lifecycle) {
    return switch (location) {
      case ArchiveLocation.None() -> null;
      case ArchiveLocation.Memory() -> new MemoryObjectStore();
      case ArchiveLocation.Directory(var path) ->
          new FileObjectStore(
              path,
              bytesMax(settings),
              settings.isArchiveConfigured()
                  ? 0
                  : DiskReserve.LAST_UNITS * LogOptions.DEFAULT.reserveBytes());
      case ArchiveLocation.Bucket(var name, var prefix, var endpoint) ->
          lifecycle.add(new S3ObjectStore(new S3Bucket(name, prefix, endpoint)));
    };
  }

  /// Hides an existing archive from the machine's other users. Its directory may also hold files
  /// that are not Evenkeel's, and an archive on a network is too large to visit at a start.
  public static void makePrivate(Settings settings) {
    if (settings.archive() instanceof ArchiveLocation.Directory(var path)) {
      DIRECTORIES.forEach(name -> FileModes.makePrivate(path.resolve(name)));
      if (DIRECTORIES.containsAll(
          List.of(Objects.requireNonNullElse(path.toFile().list(), new String[0])))) {
        FileModes.makePrivate(path);
      }
    }
  }

  /// Tries a bucket's operations and logs what does not work. The node can serve without its
  /// archive, but the operator should find out now and not at the first backup.
  public static void probe(S3ObjectStore bucket, Environment environment) {
    System.Logger logger = System.getLogger(ArchiveWiring.class.getName());
    try {
      bucket
          .probe(RegionId.random(environment.entropy().stream("archive-probe")))
          .forEach(warning -> logger.log(System.Logger.Level.WARNING, "archive: " + warning));
    } catch (IOException e) {
      logger.log(
          System.Logger.Level.WARNING,
          "the archive is unavailable, so backups will be delayed: " + e.getMessage());
    }
  }

  /// Returns the size limit of a directory-based archive, or 0 for no limit.
  private static long bytesMax(Settings settings) {
    long configured = settings.get(BackupSettings.ARCHIVE_MAX);
    if (configured > 0 || settings.isArchiveConfigured()) {
      return configured;
    }
    return settings.dataDirectory().toAbsolutePath().toFile().getTotalSpace() / DISK_DIVISOR;
  }

  /// Returns the archive options. An archive in the data directory cannot survive the loss of that
  /// disk, so by default it covers only tables with point-in-time recovery.
  public static Options options(
      Settings settings,
      ObjectStore objects,
      Bucket.Resolver buckets,
      Map<String, ObjectStore> sources)
      throws IOException {
    ArchiveOptions defaults =
        settings.isArchiveConfigured()
            ? ArchiveOptions.DEFAULT
            : ArchiveOptions.DEFAULT.recoverableTablesOnly();
    double backedUp = (double) settings.get(BackupSettings.BACKUP_MAX);
    ArchiveOptions log =
        defaults
            .withIntervals(
                settings.get(BackupSettings.ARCHIVE_INTERVAL),
                settings.get(BackupSettings.ARCHIVE_COMPARED))
            .withBackupLimit(
                settings.isConfigured(BackupSettings.BACKUP_MAX)
                    ? Pace.Limit.whileBusy(backedUp)
                    : Pace.Limit.underLoad(backedUp));
    return new Options(
        objects,
        settings.get(TestSettings.SHORT_RETENTION) ? log.shortened(RetentionLimits.SHORT) : log,
        settings.usesDisk()
            ? new ScratchDirectory(settings.dataDirectory().toAbsolutePath())
            : ScratchStore::inMemory,
        buckets,
        sources,
        !settings.get(BackupSettings.PREVIOUS_ARCHIVE).isEmpty());
  }

  /// The archive's object store and settings.
  ///
  /// @param stores opens scratch stores for rebuilding tables
  /// @param buckets the buckets for exports and imports, which work through the archive
  /// @param sources the other archives that restores may read, by name
  /// @param isChangeConfirmed whether the operator has confirmed a change of the location
  public record Options(
      ObjectStore objects,
      ArchiveOptions log,
      ScratchStore.Opener stores,
      Bucket.Resolver buckets,
      Map<String, ObjectStore> sources,
      boolean isChangeConfirmed) {}

  /// See [RecoveryWindowCache#awaitEnd].
  boolean awaitEnd(Table table, long neededMicros) {
    return windows.awaitEnd(table, neededMicros);
  }

  /// Returns the view of the archive that backup operations need.
  BackupOperations.Archive forBackups(Autoadmin autoadmin) {
    LatestStates states =
        new LatestStates(
            environment, base.router, region.catalogue(), objects, records, region.peers().time());
    BackupOperations.Latest latest =
        (table, use) ->
            use == RestorableTimes.Use.RESTORE_DELETED
                ? states.ofDeleted(table)
                : states.of(table, use == RestorableTimes.Use.EXPORT);
    return new BackupOperations.Archive(
        autoadmin.backups(),
        this::timeline,
        this::isFull,
        region.catalogue()::ledger,
        region.peers().time(),
        retention,
        windows::of,
        latest,
        table -> version.allowsNow(Feature.WHOLE_BACKUPS) ? states.leaderMicros(table) : 0,
        this::catalogueLag);
  }

  /// Only the three nodes with a replica of the catalogue are notified of its changes.
  private Duration catalogueLag() {
    return (region.zones().mayGrow() ? NETWORK_LAG : Duration.ZERO)
        .plus(region.zones().zones().size() > 3 ? CatalogueWatch.POLL_INTERVAL : Duration.ZERO);
  }

  Bucket.Resolver buckets() {
    return options.buckets;
  }

  ImportErrors importErrors() {
    return new ImportErrors(objects);
  }

  RegionRestorer restorer(
      Autoadmin autoadmin,
      Arns arns,
      IamStore identities,
      RestoredKeys keys,
      Triggers triggers,
      ScheduleRunner schedules) {
    return new RegionRestorer(
        environment,
        region.catalogue(),
        autoadmin,
        regions(),
        arns,
        identities,
        keys,
        marks,
        triggers::restore,
        schedules::restore,
        this::timeline);
  }

  /// Starts the archive tasks. Called only in processes that store replicas.
  ///
  /// @return the source of the archive's status; thread-safe and non-blocking
  Supplier<@Nullable ArchiveReport> start(
      Autoadmin autoadmin,
      TransferStore transfers,
      Consumer<ArchiveContext> startTransfers,
      ScheduleRunner schedules,
      RecoveryPoint point) {
    TaskRunner runner = base.runner;
    ArchiveContext context =
        new ArchiveContext(
            environment,
            base.options.telemetry(),
            NodeIdentity.node(region.localNodes().self()),
            region.localNodes(),
            region.catalogue(),
            autoadmin.backups(),
            transfers,
            objects,
            records,
            readers,
            live,
            retention,
            options.stores,
            base.scheduler,
            base.scheduler.newPace(Work.BACKUP, options.log.backupLimit()),
            region::isSystemLeader,
            this::isFull,
            region.catalogue().select(options.log::covers),
            region.catalogue().select(Table::isLoading));
    LogArchiver archiver = base.lifecycle.add(new LogArchiver(context, guard, point));
    archiver.start(runner);
    references = new ReferenceReplicas(context, archiver);
    HeldSnapshots held = base.lifecycle.add(new HeldSnapshots());
    LiveOutcomes outcomes =
        new LiveOutcomes(
            environment, base.router, region.catalogue()::ledger, region.localNodes()::trustedTime);
    runner.start(new BackupPositioner(context, held, outcomes).task());
    runner.start(new BackupWriter(context, held, references).task());
    base.lifecycle.add(new Preloader(context)).start();
    runner.start(new RestoreCoordinator(context, autoadmin.partitions()::preload).task());
    runner.start(
        new ArchiveCleaner(context, marks, schedules::active, this::referenceMicros).task());
    startTransfers.accept(context);
    runner.start(context.recordsTask());
    ArchiveAuditor auditor = new ArchiveAuditor(context, archiver);
    runner.start(auditor.task());
    Supplier<@Nullable ArchiveReport> report =
        () ->
            report(
                archiver,
                base.options.encryption().problem(),
                records.alarmMessage(),
                auditor.problem());
    status = new ArchiveStatus(region.localNodes(), report);
    return report;
  }

  /// Returns the time from which scrub rebuilds partitions. Unless a difference awaits the
  /// operator's decision, the history is kept for at most two intervals.
  private long referenceMicros() {
    long verified = scrubs.verified().cached().archiveMillis();
    long earliest =
        region.peers().time().wallMillis() - 2 * live.get().timing().verifyInterval().toMillis();
    return TimeUnit.MILLISECONDS.toMicros(
        difference().isEmpty() ? Math.max(verified, earliest) : verified);
  }

  private String difference() {
    return scrubs.unresolved().stream().anyMatch(each -> each.kind() == ScrubFinding.Kind.ARCHIVE)
        ? "the archive differs from the stored data: see 'evenkeel scrub --status'"
        : "";
  }

  /// The numbers of compared partitions are added up, so only the system leader reports them.
  private ArchiveReport report(LogArchiver archiver, String keys, String alarm, String audit) {
    ScrubStore.Verified last = scrubs.verified().cached();
    String full = space.fullReason();
    String problem =
        Stream.of(
                guard.problem(),
                full.isEmpty() ? "" : "the archive is full: " + full,
                keys,
                audit,
                alarm,
                difference(),
                archiver.problem())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    return new ArchiveReport(
        Math.round(archiver.lagSeconds()),
        last.archiveMillis(),
        region.isSystemLeader() ? Math.toIntExact(last.withArchive()) : 0,
        problem,
        !full.isEmpty(),
        archiver.snapshotsUpTo());
  }
}
