package dev.evenkeel.data.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The table properties that UpdateTable changes.
///
/// @param capacity the current capacity
/// @param pending the capacity that takes effect when the table leaves UPDATING, or null
/// @param history the times of past capacity changes
/// @param tableClass the table class, or null if the client never chose one
/// @param deletionProtected whether DeleteTable is rejected
/// @param keyed whether the client requested encryption with a KMS key
/// @param recovery the point-in-time recovery settings, or null if it is disabled
/// @param insights the enabled Contributor Insights settings, by table or global index ID
/// @param kmsKey the ARN of the key that the client named, or empty for the AWS managed key
public record TableSettings(
    TableCapacity capacity,
    @Nullable TableCapacity pending,
    History history,
    @Nullable ChosenClass tableClass,
    boolean deletionProtected,
    boolean keyed,
    @Nullable Recovery recovery,
    Map<Long, Insights> insights,
    String kmsKey) {
  private static final long DAY_MILLIS = 86_400_000L;
  private static final long HOUR_MILLIS = 3_600_000L;

  /// The number of decreases that AWS allows at any time in a UTC day. After that, it allows one
  /// per hour.
  private static final int DECREASES_FREE = 4;

  /// Point-in-time recovery settings.
  ///
  /// @param sinceMillis when recovery was enabled, in epoch milliseconds
  public record Recovery(int days, long sinceMillis) {
    /// The default recovery period.
    public static final int DAYS = 35;

    /// Returns the earliest time to which the table can be restored.
    public long earliestMillis(long nowMillis, RetentionLimits retention) {
      return Math.max(sinceMillis, nowMillis - retention.window(this).toMillis());
    }
  }

  /// Contributor Insights settings, which report the most accessed and most throttled keys.
  ///
  /// @param throttledOnly whether only throttled keys are reported
  /// @param changedMillis when the settings last changed, in epoch milliseconds
  public record Insights(boolean throttledOnly, long changedMillis) {}

  public TableSettings {
    insights = Collections.unmodifiableSortedMap(new TreeMap<>(insights));
  }

  public TableSettings(
      TableCapacity capacity,
      @Nullable TableCapacity pending,
      History history,
      @Nullable ChosenClass tableClass,
      boolean deletionProtected,
      boolean keyed,
      @Nullable Recovery recovery,
      Map<Long, Insights> insights) {
    this(capacity, pending, history, tableClass, deletionProtected, keyed, recovery, insights, "");
  }

  /// Table classes affect only storage pricing. `name()` is the value used in the API.
  public enum TableClass {
    STANDARD,
    STANDARD_INFREQUENT_ACCESS
  }

  /// A table class and the time it was last changed, or 0 if it was set at table creation.
  public record ChosenClass(TableClass tableClass, long changedMillis) {}

  /// The times of past capacity changes in epoch milliseconds; 0 means never.
  ///
  /// @param decreases the number of decreases on the UTC day of `lastDecreaseMillis`
  public record History(
      long lastIncreaseMillis, long lastDecreaseMillis, int decreases, long lastOnDemandMillis) {
    public static final History NONE = new History(0, 0, 0, 0);

    /// Returns the number of decreases on the UTC day of `nowMillis`.
    public int decreasesOn(long nowMillis) {
      return sameDay(lastDecreaseMillis, nowMillis) ? decreases : 0;
    }

    /// Whether AWS would allow another decrease at this time.
    public boolean mayDecrease(long nowMillis) {
      return decreasesOn(nowMillis) < DECREASES_FREE || nowMillis >= nextDecreaseMillis();
    }

    /// Returns when the next decrease is allowed once the daily allowance is used up: an hour after
    /// the last one, or at the start of the next UTC day if that is sooner.
    public long nextDecreaseMillis() {
      return Math.min(
          lastDecreaseMillis + HOUR_MILLIS, (lastDecreaseMillis / DAY_MILLIS + 1) * DAY_MILLIS);
    }

    /// Records a change from one capacity to another.
    History changed(TableCapacity from, TableCapacity to, long nowMillis) {
      boolean toOnDemand = to.onDemand() && !from.onDemand();
      boolean up = to.exceeds(from);
      boolean down = from.exceeds(to);
      return new History(
          up ? nowMillis : lastIncreaseMillis,
          down ? nowMillis : lastDecreaseMillis,
          down ? decreasesOn(nowMillis) + 1 : decreases,
          toOnDemand ? nowMillis : lastOnDemandMillis);
    }

    private static boolean sameDay(long one, long other) {
      return one != 0 && Math.floorDiv(one, DAY_MILLIS) == Math.floorDiv(other, DAY_MILLIS);
    }
  }

  /// Returns the settings of a table created at `nowMillis`. For an on-demand table, that time
  /// counts as the last switch to on-demand mode.
  public TableSettings createdAt(long nowMillis) {
    History since = new History(0, 0, 0, capacity.onDemand() ? nowMillis : 0);
    return new TableSettings(
        capacity, pending, since, tableClass, deletionProtected, keyed, recovery, insights, kmsKey);
  }

  /// Changes the capacity. A change to only the on-demand maximums takes effect immediately,
  /// because nothing has to be notified. Any other change takes effect when the table leaves
  /// UPDATING.
  public TableSettings changing(TableCapacity next) {
    boolean atOnce =
        next.equals(
            new TableCapacity(
                capacity.mode(),
                capacity.readUnits(),
                capacity.writeUnits(),
                next.maximum(),
                capacity.warm()));
    return atOnce
        ? new TableSettings(
            next, null, history, tableClass, deletionProtected, keyed, recovery, insights, kmsKey)
        : pending(next);
  }

  private TableSettings pending(TableCapacity next) {
    return new TableSettings(
        capacity, next, history, tableClass, deletionProtected, keyed, recovery, insights, kmsKey);
  }

  /// Returns a copy whose warm throughput is at least `more`.
  public TableSettings warmed(TableCapacity.Warm more) {
    @Nullable TableCapacity next = pending == null ? null : pending.warmed(more);
    return new TableSettings(
        capacity.warmed(more),
        next,
        history,
        tableClass,
        deletionProtected,
        keyed,
        recovery,
        insights,
        kmsKey);
  }

  public TableSettings withDeletionProtected(boolean next) {
    return new TableSettings(
        capacity, pending, history, tableClass, next, keyed, recovery, insights, kmsKey);
  }

  /// A table that never had a class counts as STANDARD, so setting STANDARD leaves its class unset.
  public TableSettings withTableClass(TableClass next, long nowMillis) {
    TableClass before = tableClass == null ? TableClass.STANDARD : tableClass.tableClass();
    return next == before ? this : with(new ChosenClass(next, nowMillis));
  }

  private TableSettings with(ChosenClass next) {
    return new TableSettings(
        capacity, pending, history, next, deletionProtected, keyed, recovery, insights, kmsKey);
  }

  /// @param next null disables point-in-time recovery
  public TableSettings withRecovery(@Nullable Recovery next) {
    return new TableSettings(
        capacity, pending, history, tableClass, deletionProtected, keyed, next, insights, kmsKey);
  }

  /// @param number the ID of the table or global index
  /// @param next null disables Contributor Insights
  public TableSettings withInsights(long number, @Nullable Insights next) {
    Map<Long, Insights> changed = new HashMap<>(insights);
    changed.remove(number);
    if (next != null) {
      changed.put(number, next);
    }
    return new TableSettings(
        capacity,
        pending,
        history,
        tableClass,
        deletionProtected,
        keyed,
        recovery,
        changed,
        kmsKey);
  }

  public TableSettings withKeyed(boolean next) {
    return withKey(next ? kmsKey : null);
  }

  /// @param arn empty for the AWS managed key, or null for none
  public TableSettings withKey(@Nullable String arn) {
    return new TableSettings(
        capacity,
        pending,
        history,
        tableClass,
        deletionProtected,
        arn != null,
        recovery,
        insights,
        arn == null ? "" : arn);
  }

  /// Applies the pending capacity, if any, effective at `nowMillis`.
  public TableSettings applied(long nowMillis) {
    if (pending == null) {
      return this;
    }
    return new TableSettings(
        pending,
        null,
        history.changed(capacity, pending, nowMillis),
        tableClass,
        deletionProtected,
        keyed,
        recovery,
        insights,
        kmsKey);
  }
}
