package dev.evenkeel.node.wiring;

import dev.evenkeel.cluster.catalogue.TransferStore;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.backup.BackupOperations;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.table.PolicyRules;
import dev.evenkeel.frontend.api.table.TableService;
import dev.evenkeel.frontend.api.transfer.TransferOperations;
import dev.evenkeel.frontend.api.transfer.TransferRequests;
import dev.evenkeel.frontend.format.TextFormats;
import dev.evenkeel.platform.environment.Bucket;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.service.archive.ArchiveContext;
import dev.evenkeel.service.transfer.BulkContext;
import dev.evenkeel.service.transfer.TransferWorker;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects exports, imports and bulk puts to the rest of a process.
final class TransferWiring {
  private final TransferStore transfers;

  TransferWiring(TransferStore transfers) {
    this.transfers = transfers;
  }

  TransferStore store() {
    return transfers;
  }

  /// Returns what starts the tasks of a process that stores replicas.
  Consumer<ArchiveContext> worker(
      TaskRunner runner, Bucket.Resolver buckets, RequestRouter router, TableAdmission admission) {
    BulkContext bulk = new BulkContext(router, new Admission(admission));
    return archive -> new TransferWorker(archive, buckets, new TextFormats(), bulk).start(runner);
  }

  private record Admission(TableAdmission tables) implements BulkContext.Admission {
    @Override
    public boolean admit(Table table, long halves) {
      return tables.write(table, halves) == null;
    }

    @Override
    public void settle(Table table, long taken, long consumed, Map<String, Long> indexes) {
      tables.settleWrite(table, taken, consumed, indexes);
    }
  }

  /// @param archiving null if the region has no archive
  List<Operation> operations(
      TableService tables,
      PolicyRules policies,
      @Nullable ArchiveWiring archiving,
      BackupOperations.@Nullable Archive archive) {
    Bucket.Resolver buckets = archiving == null ? Bucket.Resolver.NONE : archiving.buckets();
    return TransferOperations.of(
        tables,
        policies,
        new TransferRequests(transfers, buckets, archive, tables.ids()),
        archiving == null ? null : archiving.importErrors());
  }
}
