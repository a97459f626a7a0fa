package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;

/// Checks whether a table's status allows a change.
final class TableStates {
  private static final String IN_USE =
      "Attempt to change a resource which is still in use: Table is being ";

  private TableStates() {}

  /// @throws ApiException a ResourceInUseException unless the table is ACTIVE
  static void checkChangeable(Table table) {
    // A change of a global table blocks only further shared changes, which the coordinator rejects.
    switch (table.servesClients() ? table.status() : table.visibleStatus()) {
      case ACTIVE -> {}
      case CREATING -> throw inUse("created", table);
      case UPDATING -> throw inUse("updated", table);
      case DELETING -> throw inUse("deleted", table);
    }
  }

  /// @throws ApiException a ResourceInUseException if the table is being deleted
  static void checkNotDeleted(Table table) {
    if (table.status() == Table.Status.DELETING) {
      throw inUse("deleted", table);
    }
  }

  /// @throws ApiException a ResourceInUseException if a global index is being created
  static void checkNoIndexCreating(Table table) {
    for (TableIndex index : table.derivedState().globalIndexes()) {
      if (index.status() == TableIndex.Status.CREATING) {
        throw ApiException.of(
            ApiException.Kind.RESOURCE_IN_USE,
            "Attempt to change a resource which is still in use: Index is being created. Table: "
                + table.name()
                + " Index: "
                + index.name());
      }
    }
  }

  private static ApiException inUse(String action, Table table) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_IN_USE, IN_USE + action + ": " + table.name());
  }
}
