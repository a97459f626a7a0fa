package dev.evenkeel.service.globaltable;

import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.GlobalTable;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.SharedSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.model.TableSettings;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Gives the local table the shared settings of its global table. Methods block, because they
/// allocate IDs.
record ReplicaSettings(RegionContext region) {
  /// Returns the table of a new replica. It gets its stream, TTL and global indexes after it has
  /// been filled.
  ///
  /// @param partitions the number of partitions that another replica has
  Table create(
      String name, GlobalDefinition definition, GlobalDefinition.Replica self, int partitions) {
    SharedSettings shared = definition.settings();
    TableCapacity capacity =
        self.overrides().applyTo(SharedSettings.Overrides.TABLE, shared.capacity());
    int count =
        Math.clamp(partitions, region.newTables().partitions(capacity), Partitioning.COUNT_MAX);
    TableSchema schema =
        new TableSchema(
                region.catalogue().newTableId(count), name, shared.keys(), shared.localIndexes())
            .withPartitionCount(count);
    Table.Identity identity = region.newTables().identity(schema);
    TableSettings settings =
        new TableSettings(
            capacity,
            null,
            TableSettings.History.NONE,
            null,
            false,
            shared.keyed(),
            null,
            Map.of());
    GlobalTable global =
        new GlobalTable(
            definition, self.withTable(schema.id()), GlobalTable.Phase.FILLING, 0, 0, true);
    return new Table(
            identity,
            shared.definitions(),
            settings.createdAt(identity.createdMillis()),
            DerivedState.NONE.withGlobal(global),
            new TreeMap<>(),
            null,
            Table.Status.CREATING)
        .withOnlyUsedDefinitions();
  }

  /// Returns the next state of an ACTIVE table. Deleting indexes is a step of its own, so that
  /// their names are free afterwards.
  Table apply(Table table, GlobalTable global) {
    SharedSettings shared = global.definition().settings();
    Table next = table;
    for (TableIndex index : table.derivedState().globalIndexes()) {
      SharedSettings.@Nullable Index wanted = shared.index(index.name());
      if (wanted == null || !wanted.matches(index)) {
        next =
            next.withDerivedState(state -> state.deleting(index.name()))
                .with(Table.Status.UPDATING);
      }
    }
    if (next.status() == Table.Status.UPDATING) {
      return next;
    }
    SharedSettings.Overrides overrides = global.self().overrides();
    if (global.definition().capacityGeneration() > global.applied()) {
      next = withCapacity(next, shared, overrides);
    }
    for (SharedSettings.Index index : shared.indexes()) {
      if (table.derivedState().index(index.name()) == null) {
        next = withIndex(next, index, overrides).withDefinitions(shared.definitions());
      }
    }
    long now = region.time().wallMillis();
    return next.withSettings(settings ->
            settings
                .withKeyed(shared.keyed())
                .withTableClass(
                    Objects.requireNonNullElse(overrides.tableClass(), shared.tableClass()), now))
        .withDerivedState(
            state -> withExpiry(withStream(state, shared, now), shared.expiryAttribute()))
        .withGlobal(global.withSettingsApplied());
  }

  static DerivedState withStream(DerivedState state, SharedSettings shared, long nowMillis) {
    return state.streams().current() != null
        ? state
        : state.withStreams(state.streams().with(shared.stream(), nowMillis));
  }

  private static DerivedState withExpiry(DerivedState state, @Nullable String attribute) {
    if (Objects.equals(state.expiryAttribute(), attribute)) {
      return state;
    }
    return state.withExpiry(
        attribute == null
            ? Objects.requireNonNull(state.expiry()).with(Expiry.Status.DISABLING)
            : new Expiry(attribute, Expiry.Status.ENABLING));
  }

  private Table withIndex(
      Table table, SharedSettings.Index index, SharedSettings.Overrides overrides) {
    TableCapacity capacity = overrides.applyTo(index.name(), index.capacity());
    int count = region.newTables().partitions(capacity);
    GlobalIndex numbered = index.definition().numbered(region.catalogue().newTableId(count), count);
    return table
        .withDerivedState(state -> state.plus(TableIndex.creating(numbered, capacity)))
        .with(Table.Status.UPDATING);
  }

  private static Table withCapacity(
      Table table, SharedSettings shared, SharedSettings.Overrides overrides) {
    TableCapacity current = table.settings().capacity();
    TableCapacity wanted =
        overrides.applyTo(SharedSettings.Overrides.TABLE, shared.capacity()).warmed(current.warm());
    Table next =
        table
            .withSettings(settings -> wanted.equals(current) ? settings : settings.changing(wanted))
            .withDerivedState(state ->
                state.mapIndexes(index -> {
                  TableCapacity ofIndex =
                      overrides
                          .applyTo(
                              index.name(),
                              Objects.requireNonNull(shared.index(index.name())).capacity())
                          .warmed(index.capacity().warm());
                  return ofIndex.equals(index.capacity()) ? index : index.pending(ofIndex);
                }));
    return next.equals(table) ? table : next.with(Table.Status.UPDATING);
  }
}
