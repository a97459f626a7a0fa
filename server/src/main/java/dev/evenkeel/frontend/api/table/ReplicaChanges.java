package dev.evenkeel.frontend.api.table;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.schema.ReplicaUpdate;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Carries out the requests that change a global table, which take effect in all of its regions.
/// Methods block.
public final class ReplicaChanges {
  private final TableResolver tables;
  private final TableWaiter waiter;
  private final Coordination coordination;
  private final TableQuotas quotas;

  /// Agrees on changes with the other regions. Each method takes the table as the request has
  /// validated it.
  public interface Coordination {
    void add(Table table, String region, SharedSettings.Overrides overrides);

    void propose(Table table, GlobalTable global, GlobalDefinition next);
  }

  public ReplicaChanges(TableService service, Coordination coordination) {
    this.tables = service.tables();
    this.waiter = service.waiter();
    this.coordination = coordination;
    this.quotas = service.quotas();
  }

  /// Works like [TableWaiter#change]. A change to the shared settings of a global table is proposed
  /// instead of stored, and the result shows the table as it is going to be.
  Table change(String name, UnaryOperator<Table> change) {
    AtomicReference<Table> seen = new AtomicReference<>();
    AtomicReference<Table> requested = new AtomicReference<>();
    Table stored =
        waiter.change(
            tables,
            name,
            table -> {
              Table next = quotas.checkChange(table, change.apply(table));
              seen.set(table);
              requested.set(next);
              return isShared(table, next) ? table : next;
            });
    Table next = Objects.requireNonNull(requested.get());
    @Nullable GlobalTable global = stored.global();
    if (global != null && isShared(stored, next)) {
      SharedSettings before = SharedSettings.of(stored);
      SharedSettings after = SharedSettings.of(next);
      coordination.propose(
          stored,
          global,
          global
              .definition()
              .with(
                  global.definition().settings().changed(before, after),
                  !before.hasCapacityOf(after)));
      awaitSettled(stored);
      next = next.with(Table.Status.UPDATING);
    }
    quotas.onChange(Objects.requireNonNull(seen.get()), next);
    return next;
  }

  private static boolean isShared(Table before, Table after) {
    return before.global() != null && !SharedSettings.of(before).equals(SharedSettings.of(after));
  }

  /// Returns the table as it was before the update, like AWS does.
  Table update(String name, ReplicaUpdate update) {
    waiter.awaitStable(name);
    Table table = tables.named(name);
    TableStates.checkChangeable(table);
    @Nullable GlobalTable global = table.global();
    if (update.action() == ReplicaUpdate.Action.CREATE) {
      if (table.isInternal()) {
        throw ApiException.validation("An internal table cannot have replicas: " + table.name());
      }
      coordination.add(
          table,
          update.region(),
          update.overrides(SharedSettings.Overrides.NONE, SharedSettings.of(table)));
      quotas.onReplicaAdded(table, update.region());
    } else if (global != null
        && !global.isMember()
        && update.action() == ReplicaUpdate.Action.DISASSOCIATE) {
      checkUnprotected(global);
      tables.change(name, now -> now.id() == table.id() ? now.withGlobal(null) : now);
    } else {
      GlobalDefinition.@Nullable Replica replica =
          global == null ? null : global.definition().find(update.region());
      if (global == null || replica == null) {
        throw ApiException.validation(
            "Replica specified in the Replica Update or Replica Delete action of the request was not found.");
      }
      coordination.propose(table, global, next(global, replica, update));
    }
    awaitSettled(table);
    return table.with(Table.Status.UPDATING);
  }

  private static GlobalDefinition next(
      GlobalTable global, GlobalDefinition.Replica replica, ReplicaUpdate update) {
    GlobalDefinition definition = global.definition();
    if (update.action() == ReplicaUpdate.Action.UPDATE) {
      return definition.overriding(
          replica, update.overrides(replica.overrides(), definition.settings()));
    }
    if (update.action() == ReplicaUpdate.Action.DELETE) {
      return definition.leaving(replica, GlobalDefinition.Departure.DELETE);
    }
    checkUnprotected(global);
    return definition.leaving(replica, GlobalDefinition.Departure.DISASSOCIATE);
  }

  private static void checkUnprotected(GlobalTable global) {
    if (global.isProtected()) {
      throw ApiException.validation(
          "The replica cannot be disassociated as it is currently protected. Set DisassociationProtectionEnabled to false first.");
    }
  }

  Table protect(String name, boolean isProtected) {
    return tables.change(
        name,
        table -> {
          @Nullable GlobalTable global = table.global();
          if (global == null) {
            throw ApiException.validation(
                "DisassociationProtectionEnabled applies only to a replica of a global table");
          }
          return table.withGlobal(global.withProtected(isProtected));
        });
  }

  /// Starts removing the local replica. Its table is deleted once the other regions have all its
  /// writes.
  void delete(Table table, GlobalTable global) {
    coordination.propose(
        table,
        global,
        global.definition().leaving(global.self(), GlobalDefinition.Departure.DELETE));
  }

  private void awaitSettled(Table table) {
    waiter.await(
        table,
        now -> now.derivedState().global() != null && !now.derivedState().global().isSettled());
  }
}
