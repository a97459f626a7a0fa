package dev.evenkeel.service.scrub;

import dev.evenkeel.cluster.catalogue.BackupStore;
import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.ScrubStore;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.router.ReplicaLocator;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.service.archive.ReferenceReplicas;
import dev.evenkeel.service.index.Propagator;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Dependencies shared by the scrub tasks of one process.
///
/// @param references null if this process has no archive
public record ScrubContext(
    Environment environment,
    Telemetry telemetry,
    BackgroundScheduler scheduler,
    Supplier<ScrubOptions> liveOptions,
    LocalNodes nodes,
    Zones zones,
    ReplicaLocator replicas,
    Catalogue catalogue,
    ScrubStore store,
    BackupStore backups,
    Propagator propagator,
    @Nullable ReferenceReplicas references) {
  /// Returns the current options, which follow the cluster settings.
  ScrubOptions options() {
    return liveOptions.get();
  }

  /// Waits while the jobs are paused, unless there is something to repair.
  void awaitResume(BooleanSupplier isAbandoned) throws IOException {
    scheduler.pace(Work.SCRUB).awaitResume(() -> isAbandoned.getAsBoolean() || store.isRepairing());
  }

  /// Returns the time on the region clock.
  long nowMillis() {
    return nodes.peers().time().wallMillis();
  }

  long monotonicNanos() {
    return environment.clock().monotonicNanos();
  }

  /// Returns the ID of the table that a partition, or the index of that partition, belongs to.
  long tableId(Partition partition) {
    @Nullable Table table = catalogue.owner(partition.table());
    return table == null ? partition.table() : table.id();
  }

  /// Names a partition in messages.
  String name(Partition partition) {
    return "partition " + partition.group() + " of " + name(partition.table());
  }

  /// @param number the ID of a table or global index
  String name(long number) {
    @Nullable Table table = catalogue.owner(number);
    if (table == null) {
      return number == SystemPartition.ID
          ? "the catalogue"
          : ReservedGroups.has(number) ? "the transaction ledger" : "a deleted table";
    }
    return table.derivedState().globalIndexes().stream()
            .filter(index -> index.id() == number)
            .map(index -> "index " + index.name() + " of ")
            .collect(Collectors.joining())
        + "table "
        + table.name();
  }
}
