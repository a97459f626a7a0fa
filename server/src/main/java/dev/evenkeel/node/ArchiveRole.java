package dev.evenkeel.node;

import dev.evenkeel.api.Arns;
import dev.evenkeel.api.backup.BackupOperations;
import dev.evenkeel.archive.ArchiveOptions;
import dev.evenkeel.archive.ArchiveParts;
import dev.evenkeel.archive.ArchivedRegions;
import dev.evenkeel.archive.Archivist;
import dev.evenkeel.archive.BackupWriter;
import dev.evenkeel.archive.Cleaner;
import dev.evenkeel.archive.Preloader;
import dev.evenkeel.archive.RegionArchive;
import dev.evenkeel.archive.Rehearsals;
import dev.evenkeel.archive.Restores;
import dev.evenkeel.archive.Scratch;
import dev.evenkeel.archive.Windows;
import dev.evenkeel.autoadmin.Autoadmin;
import dev.evenkeel.autoadmin.RegionPartitions;
import dev.evenkeel.autoadmin.RegionView;
import dev.evenkeel.cli.ArchiveLimits;
import dev.evenkeel.cli.ArchivePlace;
import dev.evenkeel.cli.Settings;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.ObjectStore;
import dev.evenkeel.message.Archiving;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Table;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.runtime.FolderObjects;
import dev.evenkeel.runtime.MemoryObjects;
import dev.evenkeel.runtime.S3Bucket;
import dev.evenkeel.runtime.S3Objects;
import dev.evenkeel.storagenode.ArchiveBacklog;
import dev.evenkeel.storagenode.StorageOptions;
import dev.evenkeel.telemetry.Telemetry;
import dev.evenkeel.wal.LogOptions;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Configures the archive and starts its background tasks in this process.
final class ArchiveRole {
  /// By default, an archive in the data directory may use the disk's size divided by this number.
  private static final int DISK_SHARE = 5;

  private final Environment environment;
  private final RegionView region;
  private final Options options;
  private final RegionArchive archive;
  private final Partitioning ledger;
  private final Windows windows;

  /// Creates the wiring for one region.
  ///
  /// @param id the region's ID
  /// @param ledger the partitioning of the transaction ledger
  ArchiveRole(
      Environment environment, RegionView region, Options options, String id, Partitioning ledger) {
    this.environment = environment;
    this.region = region;
    this.options = options;
    this.archive = new RegionArchive(options.objects, id);
    this.ledger = ledger;
    this.windows = new Windows(environment.tasks(), archive, options.log, ledger);
  }

  /// Returns the storage options that the given settings imply.
  static StorageOptions storage(Settings settings) {
    StorageOptions options = StorageOptions.DEFAULT.withCopiedPerSecond(settings.copiedPerSecond());
    return settings.archive() instanceof ArchivePlace.Nowhere
        ? options
        : options.archived(backlog(settings.archiveLimits()));
  }

  private static ArchiveBacklog backlog(ArchiveLimits limits) {
    long segments = limits.backlogBytesMax() / LogOptions.DEFAULT.segmentBytes();
    return new ArchiveBacklog(
        Math.toIntExact(Math.min(segments, Integer.MAX_VALUE)), limits.refusesWrites());
  }

  /// Opens the configured object store, or returns null if there is no archive.
  ///
  /// @param parts takes ownership of the store if it needs closing
  static @Nullable ObjectStore open(Settings settings, Parts parts) {
    return switch (settings.archive()) {
      case ArchivePlace.Nowhere() -> null;
      case ArchivePlace.Memory() -> new MemoryObjects();
      case ArchivePlace.Folder(var path) -> new FolderObjects(path, bytesMax(settings));
      case ArchivePlace.Bucket(var name, var prefix, var endpoint) ->
          parts.add(new S3Objects(new S3Bucket(name, prefix, endpoint)));
    };
  }

  /// Returns the size limit of a directory-based archive, or 0 for no limit.
  private static long bytesMax(Settings settings) {
    long told = settings.archiveLimits().bytesMax();
    if (told > 0 || settings.isArchiveTold()) {
      return told;
    }
    return settings.dataDirectory().toAbsolutePath().toFile().getTotalSpace() / DISK_SHARE;
  }

  /// Returns the archive options. An archive in the data directory cannot survive the loss of that
  /// disk, so by default it covers only tables with point-in-time recovery.
  static Options options(Settings settings, ObjectStore objects) throws IOException {
    ArchiveOptions log =
        settings.isArchiveTold() ? ArchiveOptions.DEFAULT : ArchiveOptions.DEFAULT.ofTables();
    return new Options(
        objects,
        log.compared(settings.archiveLimits().compared()),
        settings.inMemory()
            ? Scratch::inMemory
            : new ScratchFolder(settings.dataDirectory().toAbsolutePath()));
  }

  /// The archive's object store and settings.
  ///
  /// @param stores opens scratch stores for rebuilding tables
  record Options(ObjectStore objects, ArchiveOptions log, Scratch.Opener stores) {}

  /// See [Windows#awaitEnd].
  boolean awaitEnd(Table table, long neededMicros) {
    return windows.awaitEnd(table, neededMicros);
  }

  /// Returns the view of the archive that backup operations need.
  BackupOperations.Archive forBackups(Autoadmin autoadmin) {
    return new BackupOperations.Archive(
        autoadmin.backups(), archive.region(), ledger, region.peers().time(), windows::of);
  }

  RegionRestoration restoration(Autoadmin autoadmin, Arns arns) {
    return new RegionRestoration(
        environment,
        region.catalogue(),
        autoadmin,
        new ArchivedRegions(options.objects, options.stores),
        arns,
        archive.region());
  }

  /// The running archive tasks.
  ///
  /// @param parts the tasks, which the caller must close
  /// @param status reports the archive's state; thread-safe and non-blocking
  record Running(List<AutoCloseable> parts, Supplier<Archiving> status) {}

  /// Starts the archive tasks. Called only in processes that store replicas.
  Running start(Telemetry telemetry, Autoadmin autoadmin, RequestRouter router) {
    ArchiveParts parts =
        new ArchiveParts(
            environment,
            telemetry,
            NodeIdentity.node(region.here().getFirst().self()),
            region.here(),
            region.catalogue(),
            autoadmin.backups(),
            ledger,
            archive,
            options.log,
            options.stores,
            region::isSeat);
    Archivist archivist = new Archivist(parts);
    archivist.start();
    BackupWriter writer = new BackupWriter(parts);
    writer.start();
    Preloader preloader = new Preloader(parts);
    preloader.start();
    Restores restores = new Restores(parts, router, new Founding(autoadmin.partitions()));
    restores.start();
    Cleaner cleaner = new Cleaner(parts);
    cleaner.start();
    Rehearsals rehearsals = new Rehearsals(parts);
    rehearsals.start();
    return new Running(
        List.of(archivist, writer, preloader, restores, cleaner, rehearsals),
        () -> status(archivist, rehearsals.last()));
  }

  private static Archiving status(Archivist archivist, Rehearsals.Last last) {
    return new Archiving(
        Math.round(archivist.lagSeconds()), last.millis(), last.partitions(), last.problem());
  }

  private record Founding(RegionPartitions partitions) implements Restores.Groups {
    @Override
    public @Nullable Supplier<NodeMessage.Preloaded> preload(Partitioning table)
        throws IOException {
      return partitions.preload(table);
    }

    @Override
    public void open(Partitioning table) throws IOException, InterruptedException {
      partitions.create(table);
    }
  }
}
