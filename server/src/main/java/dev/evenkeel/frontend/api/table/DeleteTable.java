package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.RestoreState;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.schema.TableShapes;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Marks a table for deletion. Autoadmin then drops its partitions and removes it from the
/// catalogue.
final class DeleteTable implements Operation.Blocking {
  private static final TableShapes.TableNameInput INPUT =
      new TableShapes.TableNameInput("DeleteTableInput");

  private final TableResolver tables;
  private final TableJson json;
  private final TableWaiter waiter;

  private final ReplicaChanges replicas;
  private final TableQuotas quotas;

  DeleteTable(TableService service, ReplicaChanges replicas) {
    this.replicas = replicas;
    this.tables = service.tables();
    this.json = service.json();
    this.waiter = service.waiter();
    this.quotas = service.quotas();
  }

  @Override
  public Structure input() {
    return INPUT.shape;
  }

  @Override
  public void needs(Members request, Needs needs) {
    needs.table(request.need(INPUT.tableName));
  }

  @Override
  public Response run(Members request) {
    Table deleted =
        waiter.change(
            tables,
            request.need(INPUT.tableName),
            table -> {
              @Nullable RestoreState restoration = table.restoreState();
              if (restoration != null && (restoration.isStalled() || restoration.isImport())) {
                // The restore would otherwise hold on to its table name and backup forever.
                return table.withRestoreAbandoned();
              }
              TableStates.checkDeletable(table);
              checkUnprotected(table);
              quotas.checkDeletion(table);
              return table.global() != null && table.global().isMember()
                  ? table
                  : table.with(Table.Status.DELETING);
            });
    if (deleted.status() != Table.Status.DELETING) {
      replicas.delete(deleted, Objects.requireNonNull(deleted.global()));
    }
    waiter.await(deleted, _ -> true);
    return json.deleted(deleted.with(Table.Status.DELETING));
  }

  private static void checkUnprotected(Table table) {
    if (table.settings().deletionProtected()) {
      throw ApiException.validation(
          "Resource cannot be deleted as it is currently protected against deletion. Disable"
              + " deletion protection first.");
    }
  }
}
