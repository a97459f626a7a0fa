package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.Table;

/// Further limits on changes of tables. They apply to the result of a valid request, just before it
/// is stored, and throw the error for the client. Thread-safe and non-blocking.
public interface TableQuotas {
  TableQuotas NONE = new TableQuotas() {};

  /// Checks a table that a client is about to create, restore or import.
  default void checkCreation(Table table) {}

  /// Checks a client's change of a table, and returns the state to store.
  default Table checkChange(Table before, Table after) {
    return after;
  }

  /// Counts a change that [#checkChange] has allowed and that has succeeded.
  default void onChange(Table before, Table after) {}

  default void onReplicaAdded(Table source, String region) {}

  default void checkDeletion(Table table) {}
}
