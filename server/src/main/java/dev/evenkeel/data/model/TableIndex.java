package dev.evenkeel.data.model;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The catalogue entry of a global secondary index or a vector index.
///
/// ```
///          partition created              backfilled         deletion requested
/// CREATING ─────────────────▶ CREATING,   ──────────▶ ACTIVE ──────────────────▶ DELETING ──▶ deleted
///                             backfilling              ▲ ▼ capacity changed
///                                                    UPDATING
/// ```
///
/// @param definition the index's keys and projection
/// @param status the lifecycle state
/// @param backfilling whether existing items still have to be indexed
/// @param capacity the current capacity
/// @param pending the capacity that takes effect when the index leaves UPDATING, or null
/// @param history the times of past capacity changes
public record TableIndex(
    GlobalIndex definition,
    Status status,
    boolean backfilling,
    TableCapacity capacity,
    @Nullable TableCapacity pending,
    TableSettings.History history) {
  /// The lifecycle states of an index. `name()` is the value used in the API.
  public enum Status {
    CREATING,
    UPDATING,
    DELETING,
    ACTIVE
  }

  /// Returns a newly requested index.
  public static TableIndex creating(GlobalIndex definition, TableCapacity capacity) {
    return new TableIndex(
        definition, Status.CREATING, false, capacity, null, TableSettings.History.NONE);
  }

  public String name() {
    return definition.name();
  }

  public boolean isVector() {
    return definition.vector() != null;
  }

  /// Returns the ID of the index's partition and data.
  public long id() {
    return definition.id();
  }

  /// Whether the index can be read.
  public boolean serves() {
    return status == Status.ACTIVE || status == Status.UPDATING;
  }

  /// Whether the index is new, and its backfill has not begun.
  public boolean isAllocating() {
    return status == Status.CREATING && !backfilling;
  }

  /// Returns a copy with a different partitioning.
  public TableIndex withPartitioning(UnaryOperator<Partitioning> change) {
    return new TableIndex(
        definition.with(change.apply(definition.partitioning())),
        status,
        backfilling,
        capacity,
        pending,
        history);
  }

  /// Marks the backfill as complete and the index as active.
  public TableIndex backfilled() {
    return new TableIndex(definition, Status.ACTIVE, false, capacity, pending, history);
  }

  /// Marks the index as backfilling, once its partition exists.
  public TableIndex startBackfill() {
    return new TableIndex(definition, Status.CREATING, true, capacity, pending, history);
  }

  public TableIndex deleting() {
    return new TableIndex(definition, Status.DELETING, false, capacity, null, history);
  }

  /// Records a pending capacity change. An index that is being backfilled stays CREATING.
  public TableIndex pending(TableCapacity next) {
    Status during = status == Status.ACTIVE ? Status.UPDATING : status;
    return new TableIndex(definition, during, backfilling, capacity, next, history);
  }

  /// Returns a copy whose warm throughput is at least `more`.
  public TableIndex warmed(TableCapacity.Warm more) {
    @Nullable TableCapacity next = pending == null ? null : pending.warmed(more);
    return new TableIndex(definition, status, backfilling, capacity.warmed(more), next, history);
  }

  /// Applies the pending capacity, if any, effective at `nowMillis`.
  public TableIndex applied(long nowMillis) {
    Status after = status == Status.UPDATING ? Status.ACTIVE : status;
    return pending == null
        ? new TableIndex(definition, after, backfilling, capacity, null, history)
        : new TableIndex(
            definition,
            after,
            backfilling,
            pending,
            null,
            history.changed(capacity, pending, nowMillis));
  }
}
