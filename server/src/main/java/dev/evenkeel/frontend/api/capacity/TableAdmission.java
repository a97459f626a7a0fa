package dev.evenkeel.frontend.api.capacity;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.admission.RouterBuckets;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.ProvisionedUnits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.data.monitoring.ActivityCounters;
import dev.evenkeel.data.monitoring.Measure;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.telemetry.RequestMeters;
import dev.evenkeel.platform.telemetry.Telemetry;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Admits client requests within their tables' throughput limits and counts the consumed capacity.
/// All amounts are in half units. Thread-safe.
public final class TableAdmission {
  private final RouterBuckets buckets;
  private final Clock clock;
  private final BooleanSupplier enforces;
  private final Supplier<NodeLimits> node;
  private final CapacityMetrics metrics;
  private final HotTables hot;
  private final RequestMeters meters;
  private final ActivityCounters activity;

  /// Selects the requests to throttle regardless of load.
  private final Predicate<Table> isThrottled;

  /// Null except in the view for one request of a test.
  private final @Nullable Usage usage;

  /// Receives the capacity that a request consumes.
  @FunctionalInterface
  public interface Usage {
    void consumed(boolean isWrite, long halves);
  }

  /// @param enforces whether to enforce throughput limits; if false, usage is only counted
  /// @param node the limits of the node that receives the requests
  public TableAdmission(
      RouterBuckets buckets,
      Environment environment,
      BooleanSupplier enforces,
      Supplier<NodeLimits> node,
      Telemetry telemetry) {
    this.node = node;
    this.buckets = buckets;
    this.clock = environment.clock();
    this.enforces = enforces;
    this.metrics = new CapacityMetrics(telemetry);
    this.hot = new HotTables(clock, environment.memory().heap().cache());
    this.meters = new RequestMeters();
    this.activity = new ActivityCounters();
    this.isThrottled = new ThrottleTag()::throttles;
    this.usage = null;
  }

  private TableAdmission(TableAdmission other, Predicate<Table> isThrottled, Usage usage) {
    this.usage = usage;
    this.node = other.node;
    this.buckets = other.buckets;
    this.clock = other.clock;
    this.enforces = other.enforces;
    this.metrics = other.metrics;
    this.hot = other.hot;
    this.meters = other.meters;
    this.activity = other.activity;
    this.isThrottled = isThrottled;
  }

  /// Returns a view that also throttles whatever `more` selects, and reports to `usage`.
  public TableAdmission observed(Predicate<Table> more, Usage usage) {
    return new TableAdmission(this, more.or(isThrottled), usage);
  }

  /// Whether an overloaded node forwards the next request that writes to the table. Rejecting it
  /// here is much cheaper than at the leader, and keeps it off the connections between nodes.
  public boolean forwards(Table table) {
    return node.get().forwards(table.id());
  }

  /// Takes tokens for a write. Every global index must also have tokens left, because an exhausted
  /// index could not keep up.
  ///
  /// @return the throttling error for the client, or null if the write is admitted
  public @Nullable ApiException write(Table table, long halves) {
    if (enforces.getAsBoolean()) {
      for (TableIndex index : table.derivedState().globalIndexes()) {
        Resource entries = new Resource(table, index, true);
        if (!buckets.hasAny(entries.meter(), entries.rate(), entries.ceiling(), now())) {
          return exhaustedError(entries);
        }
      }
    }
    @Nullable ApiException rejection = take(new Resource(table, null, true), halves);
    if (rejection == null) {
      node.get().forwarded(table.id(), halves);
    }
    return rejection;
  }

  /// Settles the tokens of a completed write.
  ///
  /// @param taken the tokens taken at admission
  /// @param consumed the capacity consumed on the table
  /// @param indexes the capacity consumed on each index, by name
  public void settleWrite(Table table, long taken, long consumed, Map<String, Long> indexes) {
    long ofTable = consumed;
    for (Map.Entry<String, Long> index : indexes.entrySet()) {
      @Nullable TableIndex global = table.derivedState().index(index.getKey());
      if (global == null) {
        ofTable += index.getValue();
      } else {
        settle(new Resource(table, global, true), 0, index.getValue());
      }
    }
    settle(new Resource(table, null, true), taken, ofTable);
  }

  /// Counts a write from another region. It is never throttled, but its tokens are taken on credit.
  public void charge(Table table, WriteOutcome.Effect effect) {
    if (enforces.getAsBoolean()) {
      // Tokens can be taken only from buckets that exist.
      for (ProvisionedUnits units : ProvisionedUnits.of(table)) {
        Resource resource = new Resource(table, units.index(), true);
        buckets.hasAny(resource.meter(), resource.rate(), resource.ceiling(), now());
      }
    }
    settleWrite(table, 0, effect.itemHalves(), effect.entryHalves());
  }

  /// Takes tokens for a read.
  ///
  /// @param number the ID of the table or global index being read
  /// @return the throttling error for the client, or null if the read is admitted
  public @Nullable ApiException read(Table table, long number, long halves) {
    return take(resource(table, number, false), halves);
  }

  /// Settles the tokens of a completed read.
  public void settleRead(Table table, long number, long taken, long consumed) {
    settle(resource(table, number, false), taken, consumed);
  }

  /// Returns the client error for a read that a partition throttled.
  ///
  /// @param number the ID of the table or global index
  public ApiException readWasThrottled(Table table, long number) {
    return throttleError(
        Throttle.KEY_RANGE, resource(table, number, false), Measure.THROTTLED_PARTITION);
  }

  /// Returns the client error for a write that a partition throttled.
  ///
  /// @param partitionError the partition's error, which reports either that it is busy or which
  ///   indexes lag too far
  public ApiException writeWasThrottled(Table table, ApiException partitionError) {
    if (partitionError.isBusyPartition()) {
      return throttleError(
          Throttle.KEY_RANGE, new Resource(table, null, true), Measure.THROTTLED_PARTITION);
    }
    metrics.throttled(Throttle.PROVISIONED, true);
    activity.add(table.id(), Measure.THROTTLED_BACKLOG, 1);
    return partitionError;
  }

  /// Returns the meters of the requests that this process serves.
  public RequestMeters meters() {
    return meters;
  }

  public ActivityCounters activity() {
    return activity;
  }

  /// Returns the hot key tracker.
  public HotTables hot() {
    return hot;
  }

  /// Counts one throttled request. Call at most once per request.
  public void throttledRequest() {
    metrics.throttledRequest();
  }

  private static Resource resource(Table table, long number, boolean writes) {
    if (number != table.id()) {
      for (TableIndex index : table.derivedState().globalIndexes()) {
        if (index.id() == number) {
          return new Resource(table, index, writes);
        }
      }
    }
    return new Resource(table, null, writes);
  }

  private @Nullable ApiException take(Resource resource, long halves) {
    if (isThrottled.test(resource.table())) {
      return exhaustedError(resource);
    }
    boolean isAdmitted =
        !enforces.getAsBoolean()
            || buckets.take(resource.meter(), resource.rate(), resource.ceiling(), halves, now());
    return isAdmitted ? null : exhaustedError(resource);
  }

  private ApiException exhaustedError(Resource resource) {
    if (!resource.capacity().onDemand()) {
      return throttleError(Throttle.PROVISIONED, resource, Measure.THROTTLED_PROVISIONED);
    }
    return resource.isAtMaximum()
        ? throttleError(Throttle.ON_DEMAND_MAXIMUM, resource, Measure.THROTTLED_MAXIMUM)
        : throttleError(Throttle.KEY_RANGE, resource, Measure.THROTTLED_GROWTH);
  }

  /// @param detail the cause for operators, which is more exact than the one that AWS reports
  private ApiException throttleError(Throttle cause, Resource resource, Measure detail) {
    activity.add(resource.id(), detail, 1);
    metrics.throttled(cause, resource.writes());
    return cause.error(resource);
  }

  private void settle(Resource resource, long taken, long consumed) {
    if (usage != null) {
      usage.consumed(resource.writes(), consumed);
    }
    metrics.consumed(resource.writes(), consumed);
    activity.add(
        resource.id(), resource.writes() ? Measure.WRITE_HALVES : Measure.READ_HALVES, consumed);
    meters.of(resource.table().name(), resource.writes()).consumed(consumed);
    if (enforces.getAsBoolean()) {
      buckets.correct(resource.meter(), consumed - taken);
    } else if (!resource.capacity().onDemand()) {
      // Auto scaling may need the consumed capacity.
      buckets.count(resource.meter(), resource.rate(), resource.ceiling(), consumed, now());
    }
  }

  private long now() {
    return clock.monotonicNanos();
  }
}
