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

/// What the archive's loops of one process work with.
///
/// @param node this process's number
/// @param here its storage nodes
/// @param ledger how the transactions' ledger is divided
/// @param stores for partitions that are put together as they were
/// @param isSeat whether this process does what only one of the region is to do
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

  /// The region's time: nothing is promised or deleted by a single clock that is wrong.
  Clock time() {
    return here.getFirst().peers().time();
  }

  /// For items and log. Until all nodes are upgraded, each can read it, and may be taken back.
  Outlet outlet() {
    return new Outlet(
        archive.objects(),
        here.getFirst().peers().allKnownSupport(About::supportsPreloads)
            ? Packing.ZSTANDARD
            : Packing.GZIP);
  }

  /// Clients' tables whose log is archived. The source of a point-in-time restore stays among them
  /// until the restore has its items, even if recovery is turned off meanwhile.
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

  /// Of all nodes here.
  List<StorageReplica> replicas() {
    return here.stream().flatMap(each -> each.replicas().stream()).toList();
  }
}
