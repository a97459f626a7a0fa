package dev.evenkeel.data.model;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The provisioned read or write capacity of a table or global index, which is the value that auto
/// scaling adjusts.
///
/// @param index the global index, or null for the table itself
public record ProvisionedUnits(Table table, @Nullable TableIndex index, boolean writes) {
  /// Returns the read and write capacities of a table, followed by those of its global indexes.
  public static List<ProvisionedUnits> of(Table table) {
    List<ProvisionedUnits> all = new ArrayList<>();
    all.add(new ProvisionedUnits(table, null, false));
    all.add(new ProvisionedUnits(table, null, true));
    for (TableIndex index : table.derivedState().globalIndexes()) {
      all.add(new ProvisionedUnits(table, index, false));
      all.add(new ProvisionedUnits(table, index, true));
    }
    return all;
  }

  /// Returns the ID of the table or index.
  public long number() {
    return index == null ? table.id() : index.id();
  }

  /// Returns the current capacity units, or 0 in on-demand mode.
  public long units() {
    return writes ? capacity().writeUnits() : capacity().readUnits();
  }

  /// Whether the capacity can be changed now: it is provisioned, and no other change is in
  /// progress.
  public boolean areChangeable() {
    return !capacity().onDemand()
        && table.status() == Table.Status.ACTIVE
        && (index == null || index.status() == TableIndex.Status.ACTIVE);
  }

  /// Whether AWS's quota would allow a decrease at this time.
  public boolean mayDecrease(long nowMillis) {
    TableSettings.History history = index == null ? table.settings().history() : index.history();
    return history.mayDecrease(nowMillis);
  }

  private TableCapacity capacity() {
    return index == null ? table.settings().capacity() : index.capacity();
  }

  /// Returns the table with a pending change to `units`, as UpdateTable would leave it.
  ///
  /// @param current the current state of the table, which may already have other pending changes
  public Table changed(Table current, long units) {
    Table next =
        index == null
            ? current.withSettings(settings ->
                settings.changing(nextCapacity(settings.capacity(), settings.pending(), units)))
            : current.withDerivedState(derivation ->
                derivation.mapIndexes(each ->
                    each.id() == index.id()
                        ? each.pending(nextCapacity(each.capacity(), each.pending(), units))
                        : each));
    return next.with(Table.Status.UPDATING);
  }

  private TableCapacity nextCapacity(
      TableCapacity current, @Nullable TableCapacity pending, long units) {
    return (pending == null ? current : pending).provisioned(units, writes);
  }
}
