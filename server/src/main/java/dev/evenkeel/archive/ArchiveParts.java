package dev.evenkeel.archive;

import dev.evenkeel.catalogue.Backups;
import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.About;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Table;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.telemetry.Telemetry;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.function.BooleanSupplier;

/// Dependencies shared by the archive tasks of one process.
///
/// @param node this process's node number
/// @param here the storage nodes in this process
/// @param ledger the partitioning of the transaction ledger
/// @param stores opens scratch stores for rebuilding partitions
/// @param isSeat whether this process is the system leader, which runs the region's singleton tasks
public record ArchiveParts(
    Environment environment,
    Telemetry telemetry,
    int node,
    List<StorageNode> here,
    Catalogue catalogue,
    Backups backups,
    Partitioning ledger,
    RegionArchive archive,
    ArchiveOptions options,
    Scratch.Opener stores,
    BooleanSupplier isSeat) {
  static final Partitioning SYSTEM = new Partitioning(SystemPartition.ID, 1);

  /// Returns the region clock, so that a single wrong clock cannot cause false watermarks or
  /// premature deletion.
  Clock time() {
    return here.getFirst().peers().time();
  }

  /// Returns the sink for items and log batches. Uses gzip until all nodes are upgraded, so that
  /// every node can read the objects and rollback remains possible.
  Outlet outlet() {
    return new Outlet(
        archive.objects(),
        here.getFirst().peers().allKnownSupport(About::supportsPreloads)
            ? Packing.ZSTANDARD
            : Packing.GZIP);
  }

  /// Returns the user tables whose log is archived. The source of a point-in-time restore is
  /// included until the restore has its items, even if recovery is disabled in the meantime.
  List<Table> archived() {
    Set<String> restoreSources =
        catalogue.tables().stream()
            .filter(Table::isLoading)
            .map(table -> Objects.requireNonNull(table.restoration()))
            .filter(restoration -> restoration.backupArn().isEmpty())
            .map(Restoration::sourceArn)
            .collect(Collectors.toSet());
    return catalogue.tables().stream()
        .filter(table -> options.covers(table) || restoreSources.contains(table.arn()))
        .toList();
  }

  /// Returns the replicas of all local nodes.
  List<StorageReplica> replicas() {
    return here.stream().flatMap(each -> each.replicas().stream()).toList();
  }
}
