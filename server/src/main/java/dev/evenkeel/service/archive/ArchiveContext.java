package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.ObjectStore;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Dependencies shared by the archive tasks of one process.
///
/// @param node this process's node number
/// @param localNodes the storage nodes in this process
/// @param objects the archive
/// @param stores opens scratch stores for rebuilding partitions
/// @param backupPace shared by backups and archive snapshots
/// @param isSystemLeader whether this process is the system leader, which runs the region's
///   singleton tasks
/// @param isFull whether any node has found the archive full
/// @param covered the tables that the options archive
/// @param loading the tables that a restore is loading
public record ArchiveContext(
    Environment environment,
    Telemetry telemetry,
    int node,
    LocalNodes localNodes,
    Catalogue catalogue,
    BackupStore backups,
    TransferStore transfers,
    ObjectStore objects,
    ArchiveRecords records,
    ArchiveReaders readers,
    Supplier<ArchiveOptions> liveOptions,
    RetentionLimits retention,
    ScratchStore.Opener stores,
    BackgroundScheduler scheduler,
    Pace backupPace,
    BooleanSupplier isSystemLeader,
    BooleanSupplier isFull,
    TableSelection covered,
    TableSelection loading) {
  static final Partitioning SYSTEM = new Partitioning(SystemPartition.ID, 1);

  /// Returns the region clock, so that a single wrong clock cannot cause false watermarks.
  public Clock time() {
    return localNodes.peers().time();
  }

  /// Returns the clock by which backups and history expire.
  public TrustedTime trustedTime() {
    return localNodes.trustedTime();
  }

  /// Returns the current options, which follow the cluster settings.
  public ArchiveOptions options() {
    return liveOptions.get();
  }

  Partitioning ledger() {
    return catalogue.ledger();
  }

  /// Returns the current timeline's part of the archive. It may lag a change by some seconds.
  public RegionArchive archive() {
    return new RegionArchive(objects, records.cached().timeline().id());
  }

  /// Returns the user tables whose log is archived. The source of a point-in-time restore or an
  /// export is included until its items have been read, even if recovery is disabled in the
  /// meantime.
  List<Table> archivedTables() {
    Stream<String> restoreSources =
        loading.tables().stream()
            .map(table -> Objects.requireNonNull(table.restoreState()))
            .filter(restore -> restore.backupArn().isEmpty() && !restore.isImport())
            .map(RestoreState::sourceArn);
    Stream<String> exportSources =
        transfers.cachedRunning().stream().filter(Transfer::isExport).map(Transfer::tableArn);
    Stream<Table> sources =
        Stream.concat(restoreSources, exportSources)
            .distinct()
            .flatMap(arn -> Stream.ofNullable(catalogue.find(arn)))
            .filter(table -> !options().covers(table));
    return Stream.concat(covered.tables().stream(), sources).toList();
  }

  /// Returns the task that keeps this process's [ArchiveRecords] current.
  public BackgroundTask recordsTask() {
    return BackgroundTask.every(
        "archive-watch", options().timing().pollInterval(), records::refresh);
  }
}
