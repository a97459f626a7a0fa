package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.frontend.api.capacity.EvenShare;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One requested fault, and how often it has struck. Thread-safe.
final class Fault {
  /// What a test asks for.
  ///
  /// @param table null for all tables
  /// @param operation null for all operations on items
  /// @param count the number of requests to strike, or null for no limit
  /// @param fraction the share of the matching requests to strike
  /// @param millis the delay of [FaultKind#LATENCY] and [FaultKind#SLOW_CREATE], and the lifetime
  ///   of other kinds; null for no limit
  /// @param isKept whether the fault outlasts a reset
  record Request(
      FaultKind kind,
      @Nullable String table,
      @Nullable String operation,
      @Nullable Integer count,
      double fraction,
      @Nullable Integer millis,
      boolean isKept) {}

  /// A fault without its copy of the data.
  record Summary(long id, Request request, long struck) {}

  private final long id;
  private final AtomicBoolean isReported = new AtomicBoolean();

  private final Request request;
  private final long addedMillis;
  private final @Nullable TableCopy copy;
  private final EvenShare share = new EvenShare();
  private final AtomicLong selected = new AtomicLong();

  /// Whether the creation of each table was struck, by ID.
  private final Map<Long, Boolean> creations = new ConcurrentHashMap<>();

  /// @param copy what stale reads see; null for other kinds
  Fault(long id, Request request, long addedMillis, @Nullable TableCopy copy) {
    this.id = id;
    this.request = request;
    this.addedMillis = addedMillis;
    this.copy = copy;
  }

  /// Returns a fault that fails some requests for good.
  static Fault crash(int count) {
    return new Fault(0, new Request(FaultKind.CRASH, null, null, count, 1, null, false), 0, null);
  }

  Request request() {
    return request;
  }

  Summary summary() {
    return new Summary(id, request, struck());
  }

  /// Returns a warning if the fault has not struck, but only once. `no-expiry` strikes no request.
  Optional<String> takeWarning() {
    if (struck() > 0 || kind() == FaultKind.NO_EXPIRY || isReported.getAndSet(true)) {
      return Optional.empty();
    }
    return Optional.of(
        "the fault "
            + kind().label()
            + (request.operation == null ? "" : " for " + request.operation)
            + (request.table == null ? "" : " on table " + request.table)
            + " never struck; check its table and operation");
  }

  FaultKind kind() {
    return request.kind;
  }

  @Nullable TableCopy copy() {
    return copy;
  }

  boolean isFor(String table) {
    return request.table == null || request.table.equals(table);
  }

  /// Counts a matching request, and returns whether the fault strikes it.
  boolean strikes() {
    return share.selects(request.fraction) && selected.incrementAndGet() <= countMax();
  }

  /// Like [#strikes], but always gives the same result for one table.
  boolean strikesCreation(long table) {
    return creations.computeIfAbsent(table, _ -> strikes());
  }

  /// Returns the number of requests that were struck.
  long struck() {
    return Math.min(selected.get(), countMax());
  }

  private long countMax() {
    return request.count == null ? Long.MAX_VALUE : request.count;
  }

  /// Whether the fault may still have an effect.
  boolean isActive(long nowMillis) {
    return switch (request.kind) {
      case SLOW_CREATE -> true;
      case LATENCY -> struck() < countMax();
      default -> struck() < countMax() && isWithinMillis(nowMillis - addedMillis);
    };
  }

  boolean isWithinMillis(long elapsed) {
    return request.millis == null || elapsed < request.millis;
  }
}
