package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.FaultKind;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.frontend.api.item.Interference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Decides which faults strike one request. A fault counts the request at most once, and only at a
/// point where it can have an effect. Thread-safe.
final class RequestFaults implements Interference {
  private final RecordedCall call;
  private final CallEffects effects;
  private final ControlledDatabase database;
  private final List<Fault> faults;
  private final Map<Fault, Boolean> decisions = new ConcurrentHashMap<>();

  /// The number of a batch's items that a fault could have left unprocessed so far.
  private final AtomicInteger batchItems = new AtomicInteger();

  private final AtomicInteger allBatchItems = new AtomicInteger();

  /// @param faults those that match the operation
  RequestFaults(RecordedCall call, List<Fault> faults, ControlledDatabase database) {
    this.call = call;
    this.effects = call.effects();
    this.database = database;
    this.faults = faults;
  }

  /// Returns the first fault of a kind that strikes, or null.
  ///
  /// @param tables the names of the tables that the request uses
  @Nullable Fault striking(FaultKind kind, List<String> tables) {
    call.onExposed(kind);
    for (Fault fault : faults) {
      if (matches(fault, kind, tables) && decisions.computeIfAbsent(fault, Fault::strikes)) {
        call.onStruck(kind);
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

  /// Leaves every second item or statement. As in AWS, a batch that succeeds has processed at least
  /// one.
  private boolean leavesUnprocessed(List<String> table) {
    boolean hasStatements = call.operation().equals("BatchExecuteStatement");
    if (!hasStatements && !FaultyOperation.BATCHES.contains(call.operation())) {
      return false;
    }
    FaultKind kind = hasStatements ? FaultKind.FAILED_STATEMENT : FaultKind.UNPROCESSED;
    if (allBatchItems.incrementAndGet() == 2) {
      call.onExposed(kind);
    }
    return faults.stream().anyMatch(fault -> matches(fault, kind, table))
        && batchItems.incrementAndGet() % 2 == 0
        && striking(kind, table) != null;
  }

  @Override
  public boolean reorders(String table) {
    return striking(FaultKind.REORDER, List.of(table)) != null;
  }

  @Override
  public void beforeRead(
      TableSchema table, @Nullable AttributeValue partition, @Nullable AttributeValue sort) {
    List<AttributeValue> key =
        partition == null
            ? List.of()
            : sort == null ? List.of(partition) : List.of(partition, sort);
    effects.onRead(new KeyScope(table.name(), key));
  }

  @Override
  public void beforeWrite(ItemWrite write) {
    Lookup before = database.lookup(write);
    effects.beforeWrite(write, before);
    @Nullable UndoLog undo = call.undoLog();
    if (undo != null) {
      undo.beforeWrite(write, before);
    }
  }

  @Override
  public String token(String given) {
    @Nullable UndoLog undo = call.undoLog();
    return undo == null ? given : undo.token(given);
  }

  @Override
  public void afterWrite(ItemWrite write) {
    effects.afterWrite(write);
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

  @Override
  public boolean shortensPage(Table table) {
    return striking(FaultKind.SHORT_PAGE, List.of(table.name())) != null;
  }

  @Override
  public void onRead(int items) {
    call.onRead(items);
  }

  @Override
  public void onConsumed(boolean isWrite, long halves) {
    call.onConsumed(isWrite, halves);
  }
}
