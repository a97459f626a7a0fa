package dev.evenkeel.api.capacity;

import dev.evenkeel.admission.NodeLimits;
import dev.evenkeel.admission.RouterBuckets;
import dev.evenkeel.environment.Clock;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableIndex;
import dev.evenkeel.telemetry.Telemetry;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Admits client requests within their tables' throughput limits and counts the consumed capacity.
/// All amounts are in half units. Thread-safe.
public final class TableAdmission {
  /// A table tag that sets the fraction of requests to throttle regardless of load, so that tests
  /// can exercise a client's throttling behaviour.
  static final String TAG = "evenkeel:throttle";

  private final RouterBuckets buckets;
  private final Clock clock;
  private final boolean enforces;
  private final Supplier<NodeLimits> node;
  private final CapacityMetrics metrics;
  private final HotTables hot;

  /// Counts requests to tables that have the throttle tag.
  private final AtomicLong provoked = new AtomicLong();

  /// @param enforces whether to enforce throughput limits; if false, usage is only counted
  /// @param node the limits of the node that receives the requests
  public TableAdmission(
      RouterBuckets buckets,
      Clock clock,
      boolean enforces,
      Supplier<NodeLimits> node,
      Telemetry telemetry) {
    this.node = node;
    this.buckets = buckets;
    this.clock = clock;
    this.enforces = enforces;
    this.metrics = new CapacityMetrics(telemetry);
    this.hot = new HotTables(clock);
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
    if (enforces) {
      for (TableIndex index : table.derivation().globalIndexes()) {
        Resource entries = new Resource(table, index, true);
        if (!buckets.hasAny(entries.meter(), entries.rate(), entries.ceiling(), now())) {
          return full(entries);
        }
      }
    }
    @Nullable ApiException refusal = take(new Resource(table, null, true), halves);
    if (refusal == null) {
      node.get().forwarded(table.id(), halves);
    }
    return refusal;
  }

  /// Settles the tokens of a completed write.
  ///
  /// @param taken the tokens taken at admission
  /// @param consumed the capacity consumed on the table
  /// @param indexes the capacity consumed on each index, by name
  public void wrote(Table table, long taken, long consumed, Map<String, Long> indexes) {
    long ofTable = consumed;
    for (Map.Entry<String, Long> index : indexes.entrySet()) {
      @Nullable TableIndex global = table.derivation().index(index.getKey());
      if (global == null) {
        ofTable += index.getValue();
      } else {
        used(new Resource(table, global, true), 0, index.getValue());
      }
    }
    used(new Resource(table, null, true), taken, ofTable);
  }

  /// Takes tokens for a read.
  ///
  /// @param number the ID of the table or global index being read
  /// @return the throttling error for the client, or null if the read is admitted
  public @Nullable ApiException read(Table table, long number, long halves) {
    return take(resource(table, number, false), halves);
  }

  /// Settles the tokens of a completed read.
  public void hasRead(Table table, long number, long taken, long consumed) {
    used(resource(table, number, false), taken, consumed);
  }

  /// Returns the client error for a read that a partition throttled.
  ///
  /// @param number the ID of the table or global index
  public ApiException readWasThrottled(Table table, long number) {
    return told(Throttle.KEY_RANGE, resource(table, number, false));
  }

  /// Returns the client error for a write that a partition throttled.
  ///
  /// @param said the partition's error, which reports either that it is busy or which indexes lag
  ///     too far
  public ApiException writeWasThrottled(Table table, ApiException said) {
    if (said.isBusyPartition()) {
      return told(Throttle.KEY_RANGE, new Resource(table, null, true));
    }
    metrics.throttled(Throttle.PROVISIONED, true);
    return said;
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
      for (TableIndex index : table.derivation().globalIndexes()) {
        if (index.id() == number) {
          return new Resource(table, index, writes);
        }
      }
    }
    return new Resource(table, null, writes);
  }

  private @Nullable ApiException take(Resource resource, long halves) {
    if (isProvoked(resource.table())) {
      return full(resource);
    }
    boolean isFree =
        !enforces
            || buckets.take(resource.meter(), resource.rate(), resource.ceiling(), halves, now());
    return isFree ? null : full(resource);
  }

  private ApiException full(Resource resource) {
    if (!resource.capacity().onDemand()) {
      return told(Throttle.PROVISIONED, resource);
    }
    return told(resource.isAtMaximum() ? Throttle.ON_DEMAND_MAXIMUM : Throttle.KEY_RANGE, resource);
  }

  private ApiException told(Throttle cause, Resource resource) {
    metrics.throttled(cause, resource.writes());
    return cause.error(resource);
  }

  private void used(Resource resource, long taken, long consumed) {
    metrics.consumed(resource.writes(), consumed);
    if (enforces) {
      buckets.correct(resource.meter(), consumed - taken);
    } else if (!resource.capacity().onDemand()) {
      // Auto scaling may need the consumed capacity.
      buckets.count(resource.meter(), resource.rate(), resource.ceiling(), consumed, now());
    }
  }

  /// Whether the throttle tag selects this request. Selection is evenly spaced: a fraction of 0.5
  /// throttles every second request.
  private boolean isProvoked(Table table) {
    if (table.tags().isEmpty()) {
      return false;
    }
    double share = share(table.tags().get(TAG));
    long before = share > 0 ? provoked.getAndIncrement() : 0;
    return Math.floor((before + 1) * share) > Math.floor(before * share);
  }

  private static double share(@Nullable String tag) {
    try {
      return tag == null ? 0 : Math.clamp(Double.parseDouble(tag), 0, 1);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private long now() {
    return clock.monotonicNanos();
  }
}
