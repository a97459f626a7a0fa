package dev.evenkeel.control.testing;

import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.frontend.api.item.Interference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Decides which faults strike one request. A fault counts the request at most once, and only at a
/// point where it can have an effect. Thread-safe.
final class RequestFaults implements Interference {
  private final String operation;
  private final List<Fault> faults;
  private final Runnable onStrike;
  private final Map<Fault, Boolean> decisions = new ConcurrentHashMap<>();

  /// The number of a batch's items that a fault could have left unprocessed so far.
  private final AtomicInteger batchItems = new AtomicInteger();

  /// @param faults those that match the operation
  RequestFaults(String operation, List<Fault> faults, Runnable onStrike) {
    this.onStrike = onStrike;
    this.operation = operation;
    this.faults = faults;
  }

  /// Returns the first fault of a kind that strikes, or null.
  ///
  /// @param tables the names of the tables that the request uses
  @Nullable Fault striking(FaultKind kind, List<String> tables) {
    for (Fault fault : faults) {
      if (matches(fault, kind, tables) && decisions.computeIfAbsent(fault, Fault::strikes)) {
        onStrike.run();
        return fault;
      }
    }
    return null;
  }

  private static boolean matches(Fault fault, FaultKind kind, List<String> tables) {
    return fault.kind() == kind
        && tables.stream().noneMatch(InternalTable::isName)
        && (fault.request().table() == null || tables.stream().anyMatch(fault::isFor));
  }

  @Override
  public boolean throttles(Table table) {
    List<String> name = List.of(table.name());
    return striking(FaultKind.THROTTLE, name) != null || leavesUnprocessed(name);
  }

  /// Leaves every second item. As in AWS, a batch that succeeds has processed at least one.
  private boolean leavesUnprocessed(List<String> table) {
    return FaultyOperation.BATCHES.contains(operation)
        && faults.stream().anyMatch(fault -> matches(fault, FaultKind.UNPROCESSED, table))
        && batchItems.incrementAndGet() % 2 == 0
        && striking(FaultKind.UNPROCESSED, table) != null;
  }

  @Override
  public boolean conflicts(Table table) {
    return striking(FaultKind.CONFLICT, List.of(table.name())) != null;
  }

  @Override
  public @Nullable PastState pastState(Table table, boolean isOfIndex) {
    List<String> name = List.of(table.name());
    @Nullable Fault fault = striking(FaultKind.STALE_READ, name);
    if (fault == null && isOfIndex) {
      fault = striking(FaultKind.INDEX_LAG, name);
    }
    return fault == null ? null : fault.copy();
  }
}
