package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import org.jspecify.annotations.Nullable;

/// Checks whether a table's status allows a change.
public final class TableStates {
  private static final String IN_USE = "Attempt to change a resource which is still in use: ";

  private TableStates() {}

  /// @throws ApiException a ResourceInUseException unless the table is ACTIVE
  public static void checkChangeable(Table table) {
    // A change of a global table blocks only further shared changes, which the coordinator rejects.
    switch (table.servesClients() ? table.status() : table.visibleStatus()) {
      case ACTIVE -> {}
      case CREATING -> throw inUse("created", table);
      case UPDATING ->
          throw table.settings().pending() == null
              ? inUse("updated", table)
              : inUse("Table IOPS are currently being updated. Table: " + table.name());
      case DELETING -> throw inUse("deleted", table);
    }
  }

  /// @throws ApiException a ResourceInUseException if the table is being deleted
  static void checkNotDeleted(Table table) {
    if (table.status() == Table.Status.DELETING) {
      throw inUse("deleted", table);
    }
  }

  /// @throws ApiException a ResourceInUseException unless the table and its indexes are ACTIVE
  static void checkDeletable(Table table) {
    if (table.servesClients()
        && table.settings().pending() == null
        && table.derivedState().globalIndexes().stream()
            .anyMatch(index -> index.status() != TableIndex.Status.ACTIVE)) {
      throw inUse("Cannot delete table while indexes are being created, updated, or deleted.");
    }
    if (table.status() == Table.Status.UPDATING && table.settings().pending() != null) {
      throw inUse("Table: " + table.name() + " is in the process of being updated.");
    }
    checkChangeable(table);
  }

  /// Like [#checkChangeable], for a request that only deletes an index. A table is UPDATING while
  /// the partitions of a new index are allocated. A global secondary index can be deleted even
  /// then, but a vector index cannot.
  static void checkIndexDeletable(Table table, String name) {
    @Nullable TableIndex index = table.derivedState().index(name);
    if (index == null || !index.isAllocating() || !table.servesClients()) {
      checkChangeable(table);
    } else if (index.isVector()) {
      throw inUse(
          "Index creation is in resource allocation phase. Retry deletion during backfilling phase or when the index is active. Table: "
              + table.name()
              + " Index: "
              + name);
    }
  }

  static ApiException inUse(String action, Table table) {
    return inUse("Table is being " + action + ": " + table.name());
  }

  private static ApiException inUse(String reason) {
    return ApiException.of(ApiException.Kind.RESOURCE_IN_USE, IN_USE + reason);
  }
}
