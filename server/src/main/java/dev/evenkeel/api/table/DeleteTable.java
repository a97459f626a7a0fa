package dev.evenkeel.api.table;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Response;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Restoration;
import dev.evenkeel.model.Table;
import org.jspecify.annotations.Nullable;

/// Marks a table for deletion. Autoadmin then drops its partitions and removes it from the
/// catalogue.
final class DeleteTable implements Operation.Blocking {
  private static final TableShapes.Named INPUT = new TableShapes.Named("DeleteTableInput");

  private final Tables tables;
  private final TableJson json;
  private final Settling settling;

  DeleteTable(Tables tables, TableJson json, Settling settling) {
    this.tables = tables;
    this.json = json;
    this.settling = settling;
  }

  @Override
  public String name() {
    return "DeleteTable";
  }

  @Override
  public Structure input() {
    return INPUT.shape;
  }

  @Override
  public Response run(Members request) {
    Table deleted =
        settling.change(
            tables,
            request.need(INPUT.tableName),
            table -> {
              @Nullable Restoration restoration = table.restoration();
              if (restoration != null && restoration.waits()) {
                return givenUp(table);
              }
              TableStates.checkChangeable(table);
              TableStates.checkNoIndexInTheMaking(table);
              checkUnprotected(table);
              return table.with(Table.Status.DELETING);
            });
    settling.await(deleted);
    return json.deleted(deleted);
  }

  private static void checkUnprotected(Table table) {
    if (table.settings().deletionProtected()) {
      throw ApiException.validation(
          "Resource cannot be deleted as it is currently protected against deletion. Disable"
              + " deletion protection first.");
    }
  }

  /// Abandons a stalled restore, which would otherwise hold on to its table name and backup
  /// forever.
  private static Table givenUp(Table table) {
    return table
        .withRestoration(null)
        .withSettings(settings -> settings.withRecovery(null))
        .with(Table.Status.DELETING);
  }
}
