package dev.evenkeel.control.imitation;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Backup;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.model.TableSettings;
import dev.evenkeel.platform.environment.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Makes each transitional state last for at least [#DURATION]. Thread-safe.
final class Transitions {
  static final Duration DURATION = Duration.ofSeconds(2);

  /// The parts of a table that differ between any two consecutive transitional states.
  private record Phase(
      Table.Status status, long generation, TableSettings settings, List<TableIndex> indexes) {}

  /// @param nanos when the phase was first seen, on the monotonic clock
  private record Entered(Phase phase, long nanos) {}

  private final Clock clock;
  private final Catalogue catalogue;
  private final BooleanSupplier isStarted;

  /// The latest phase of each table, by ID.
  private final Map<Long, Entered> phases = new ConcurrentHashMap<>();

  /// The ends of table creations, by table ID.
  private final RecentEvents<Long> activations;

  /// The changes of Contributor Insights, by table or index ID.
  private final RecentEvents<Long> insights;

  /// The changes of resource policies, by table ID.
  private final RecentEvents<Long> policies;

  Transitions(Clock clock, Catalogue catalogue, BooleanSupplier isStarted) {
    this.policies = new RecentEvents<>(clock, DURATION);
    this.clock = clock;
    this.catalogue = catalogue;
    this.isStarted = isStarted;
    this.activations = new RecentEvents<>(clock, DURATION);
    this.insights = new RecentEvents<>(clock, DURATION);
  }

  /// Whether the step that would advance the table must wait. The first call for a state starts its
  /// time.
  boolean holds(Table table) {
    if (table.isInternal() || !isTransitional(table)) {
      return false;
    }
    DerivedState derived = table.derivedState();
    Phase phase =
        new Phase(table.status(), derived.generation(), table.settings(), derived.globalIndexes());
    long now = clock.monotonicNanos();
    phases.keySet().removeIf(id -> catalogue.owner(id) == null);
    Entered entered =
        phases.merge(
            table.id(),
            new Entered(phase, now),
            (known, next) -> known.phase.equals(phase) ? known : next);
    boolean holds = now - entered.nanos < DURATION.toNanos();
    if (!holds && table.status() == Table.Status.CREATING) {
      activations.add(table.id());
    }
    return holds;
  }

  /// Whether clients can see that the table is changing. To hold back any other step would make a
  /// request fail although its client has waited for everything.
  private static boolean isTransitional(Table table) {
    @Nullable Expiry expiry = table.derivedState().expiry();
    return table.visibleStatus() != Table.Status.ACTIVE
        || (expiry != null && expiry.status() != Expiry.Status.ENABLED)
        || table.derivedState().globalIndexes().stream().anyMatch(TableIndex::backfilling);
  }

  /// Returns the state that a change begins with. The table class and the encryption need no work
  /// here, but AWS shows the table as UPDATING.
  static Table begin(Table before, Table after) {
    TableSettings from = before.settings();
    TableSettings to = after.settings();
    boolean isSame =
        Objects.equals(from.tableClass(), to.tableClass())
            && from.keyed() == to.keyed()
            && from.kmsKey().equals(to.kmsKey());
    return isSame ? after : after.with(Table.Status.UPDATING);
  }

  /// @param id the ID of the table or global index
  /// @throws ApiException if the previous change is still in progress
  void beginInsightsChange(long id, boolean enables) {
    if (insights.has(id)) {
      throw ApiException.validation(
          "Table or Index is not in a valid state to update Key Access Insights: ContributorInsights Status must be "
              + (enables
                  ? "DISABLED or FAILED to perform ENABLE operation."
                  : "ENABLED or FAILED to perform DISABLE operation."));
    }
    if (isStarted.getAsBoolean()) {
      insights.add(id);
    }
  }

  /// @throws ApiException if the previous change of the table's policy is still in progress
  void checkPolicySettled(Table table) {
    if (policies.has(table.id())) {
      throw ApiException.of(
          ApiException.Kind.RESOURCE_IN_USE,
          "Attempt to change a resource which is still in use: Table is pending previous resource-based policy update: "
              + table.name());
    }
  }

  void onPolicyChange(Table table) {
    if (isStarted.getAsBoolean()) {
      policies.add(table.id());
    }
  }

  boolean isChangingInsights(long id) {
    return insights.has(id);
  }

  boolean isNew(Table table) {
    return table.visibleStatus() == Table.Status.CREATING || activations.has(table.id());
  }

  /// Whether a backup cannot be restored or deleted yet. A stalled one can be deleted.
  boolean isCreating(Backup backup) {
    return backup.state() == Backup.State.CREATING
        ? !backup.isStalled()
        : backup.state() == Backup.State.AVAILABLE && isRecent(backup.createdMillis());
  }

  boolean isRecent(long wallMillis) {
    return clock.wallMillis() - wallMillis < DURATION.toMillis();
  }
}
