package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ClusterVersion;
import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.message.WriteOutcome.Reason;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.Feature;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Attempt;
import dev.evenkeel.frontend.api.capacity.TableAdmission;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.service.transaction.Coordinator;
import dev.evenkeel.service.transaction.ItemKey;
import dev.evenkeel.service.transaction.ReadResult;
import dev.evenkeel.service.transaction.TokenScope;
import dev.evenkeel.service.transaction.WriteResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Applies admission control to client transactions before passing them to the coordinator.
///
/// SDKs do not retry a cancelled transaction. As on AWS, a table or index that is out of capacity
/// therefore throttles the whole request, and only a hot partition cancels it. All methods block.
public final class AdmittedTransactions {
  private final Coordinator coordinator;
  private final Catalogue catalogue;
  private final TableAdmission admission;
  private final Interference interference;
  private final ClusterVersion version;

  AdmittedTransactions(
      Coordinator coordinator,
      Catalogue catalogue,
      TableAdmission admission,
      Interference interference,
      ClusterVersion version) {
    this.version = version;
    this.interference = interference;
    this.coordinator = coordinator;
    this.catalogue = catalogue;
    this.admission = admission;
  }

  /// See [Coordinator#write].
  ///
  /// @param options the members of the request that only affect the response; `NONE` if absent
  public WriteResult write(
      @Nullable String token,
      List<String> options,
      List<TransactionAction> actions,
      ResponseBudget budget) {
    Attempt.onSend();
    TokenScope scope = new TokenScope(options, version.allows(Feature.TOKEN_SCOPES));
    actions.forEach(action -> interference.beforeWrite(action.write()));
    WriteResult result =
        admitAndWrite(token == null ? null : interference.token(token), scope, actions, budget);
    if (result instanceof WriteResult.Committed) {
      actions.forEach(action -> interference.afterWrite(action.write()));
    }
    for (int i = 0; i < actions.size(); i++) {
      ItemWrite write = actions.get(i).write();
      boolean isThrottled =
          switch (result) {
            case WriteResult.Canceled(var reported) -> isThrottle(reported.get(i));
            case WriteResult.Rejected(var error) -> error.isThrottle();
            default -> false;
          };
      admission.hot().recordRequest(write.table().id(), write.partition(), isThrottled);
    }
    return result instanceof WriteResult.Canceled(var reasons)
        ? withLiteralErrors(reasons, actions)
        : result;
  }

  /// See [ItemWrite#literalError].
  private WriteResult withLiteralErrors(List<Reason> reported, List<TransactionAction> actions) {
    List<Reason> reasons = new ArrayList<>(reported);
    for (int i = 0; i < reasons.size(); i++) {
      ItemWrite write = actions.get(i).write();
      @Nullable Table table = catalogue.find(write.table().name());
      @Nullable ApiException error =
          table != null && reasons.get(i) instanceof Reason.ConditionFailed
              ? write.literalError(table.derivedState().maintained())
              : null;
      if (error != null) {
        reasons.set(i, new Reason.Rejected(error));
      }
    }
    return new WriteResult.Canceled(reasons);
  }

  private WriteResult admitAndWrite(
      @Nullable String token,
      TokenScope scope,
      List<TransactionAction> actions,
      ResponseBudget budget) {
    List<TableSchema> tables = actions.stream().map(action -> action.write().table()).toList();
    List<Reason> conflict = injectedConflict(tables);
    if (!conflict.isEmpty()) {
      return new WriteResult.Canceled(conflict);
    }
    List<Long> taken = actions.stream().map(action -> estimatedHalves(action.write())).toList();
    List<Reason> reasons = takeTokens(tables, taken, admission::write);
    if (!reasons.isEmpty()) {
      for (int i = 0; i < reasons.size(); i++) {
        settleWrite(
            tables.get(i), reasons.get(i) instanceof Reason.None ? taken.get(i) : 0, 0, Map.of());
      }
      return new WriteResult.Rejected(firstError(reasons));
    }
    WriteResult result = coordinator.write(token, scope, actions, budget::requireItems);
    if (result instanceof WriteResult.Canceled(var reported)
        && reported.stream().anyMatch(AdmittedTransactions::isThrottle)) {
      return throttled(reported, tables, taken);
    }
    if (result instanceof WriteResult.Rejected(var error) && error.isThrottle()) {
      refund(tables, taken);
      return new WriteResult.Rejected(throttleError(tables.getFirst(), error));
    }
    for (int i = 0; i < actions.size(); i++) {
      if (result instanceof WriteResult.Committed(var effects)) {
        WriteOutcome.Effect effect = effects.get(i);
        long halves = effect.itemHalves();
        settleWrite(tables.get(i), taken.get(i), Capacity.HALVES * halves, effect.entryHalves());
      } else {
        settleWrite(tables.get(i), taken.get(i), taken.get(i), Map.of());
      }
    }
    return result;
  }

  /// Returns one reason per action if a test has requested a conflict, otherwise an empty list.
  private List<Reason> injectedConflict(List<TableSchema> tables) {
    for (int i = 0; i < tables.size(); i++) {
      @Nullable Table table = catalogue.find(tables.get(i).name());
      if (table != null && interference.conflicts(table)) {
        List<Reason> reasons =
            new ArrayList<>(Collections.nCopies(tables.size(), Reason.None.INSTANCE));
        reasons.set(i, Reason.Conflict.INSTANCE);
        return List.copyOf(reasons);
      }
    }
    return List.of();
  }

  private WriteResult throttled(List<Reason> reported, List<TableSchema> tables, List<Long> taken) {
    refund(tables, taken);
    List<Reason> reasons = new ArrayList<>(reported);
    for (int i = 0; i < reported.size(); i++) {
      if (reported.get(i) instanceof Reason.Rejected(var error) && error.isThrottle()) {
        ApiException throttle = throttleError(tables.get(i), error);
        if (!error.isBusyPartition()) {
          return new WriteResult.Rejected(throttle);
        }
        reasons.set(i, new Reason.Rejected(throttle));
      }
    }
    return new WriteResult.Canceled(reasons);
  }

  /// Refunds the tokens of a transaction that a partition throttled, since it consumed nothing.
  private void refund(List<TableSchema> tables, List<Long> taken) {
    admission.throttledRequest();
    for (int i = 0; i < tables.size(); i++) {
      settleWrite(tables.get(i), taken.get(i), 0, Map.of());
    }
  }

  private ApiException throttleError(TableSchema schema, ApiException reported) {
    return admission.writeWasThrottled(catalogue.table(schema.name()), reported);
  }

  private static ApiException firstError(List<Reason> reasons) {
    for (Reason reason : reasons) {
      if (reason instanceof Reason.Rejected(var error)) {
        return error;
      }
    }
    throw new IllegalArgumentException("no action was rejected");
  }

  private static boolean isThrottle(Reason reason) {
    return reason instanceof Reason.Rejected(var error) && error.isThrottle();
  }

  private static long estimatedHalves(ItemWrite write) {
    int bytes = write.change() instanceof ItemWrite.Change.Put(var item) ? item.size() : 0;
    return Capacity.HALVES * Capacity.writeHalves(0, bytes);
  }

  private void settleWrite(
      TableSchema schema, long taken, long consumed, Map<String, Long> indexes) {
    @Nullable Table table = catalogue.find(schema.name());
    if (table != null) {
      admission.settleWrite(table, taken, consumed, indexes);
    }
  }

  /// See [Coordinator#read].
  ///
  /// @throws ApiException a throttling error if a table is out of capacity, or a
  ///   TransactionCanceledException for a hot partition or a conflict
  public List<@Nullable BinaryItem> read(List<ItemKey> items, ResponseBudget budget) {
    Attempt.onSend();
    items.forEach(item -> interference.beforeRead(item.table(), item.partition(), item.sort()));
    List<TableSchema> tables = items.stream().map(ItemKey::table).toList();
    List<Reason> conflict = injectedConflict(tables);
    if (!conflict.isEmpty()) {
      throw TransactionErrors.canceled(conflict);
    }
    long each = Capacity.HALVES * Capacity.readHalves(0, true);
    List<Reason> reasons =
        takeTokens(
            tables,
            items.stream().map(_ -> each).toList(),
            (table, halves) -> admission.read(table, table.id(), halves));
    if (!reasons.isEmpty()) {
      for (int i = 0; i < reasons.size(); i++) {
        settleRead(tables.get(i), reasons.get(i) instanceof Reason.None ? each : 0, 0);
        recordRequest(items.get(i), isThrottle(reasons.get(i)));
      }
      throw firstError(reasons);
    }
    ReadResult result = coordinator.read(items, budget::requireItems);
    if (result instanceof ReadResult.Items(var found)) {
      found.forEach(item -> interference.onRead(item == null ? 0 : 1));
    }
    boolean isBusy = result instanceof ReadResult.Busy;
    for (int i = 0; i < items.size(); i++) {
      long bytes =
          result instanceof ReadResult.Items(var found)
              ? BilledSize.in(catalogue.find(tables.get(i).name())).of(found.get(i))
              : 0;
      settleRead(
          tables.get(i), each, isBusy ? 0 : Capacity.HALVES * Capacity.readHalves(bytes, true));
      recordRequest(
          items.get(i), result instanceof ReadResult.Busy(var positions) && positions.contains(i));
    }
    return found(result, tables);
  }

  private void recordRequest(ItemKey item, boolean isThrottled) {
    admission.hot().recordRequest(item.table().id(), item.partition(), isThrottled);
  }

  private List<@Nullable BinaryItem> found(ReadResult result, List<TableSchema> tables) {
    List<Reason> reasons =
        new ArrayList<>(Collections.nCopies(tables.size(), Reason.None.INSTANCE));
    switch (result) {
      case ReadResult.Items(var found) -> {
        return found;
      }
      case ReadResult.Failed(var reason) ->
          throw ApiException.internal("The items cannot be read now: " + reason);
      case ReadResult.Rejected(var error) -> throw error;
      case ReadResult.Conflict(int position) -> reasons.set(position, Reason.Conflict.INSTANCE);
      case ReadResult.Busy(var positions) -> {
        admission.throttledRequest();
        positions.forEach(
            position -> reasons.set(position, readWasThrottled(tables.get(position))));
      }
    }
    throw TransactionErrors.canceled(reasons);
  }

  private Reason readWasThrottled(TableSchema schema) {
    Table table = catalogue.table(schema.name());
    return new Reason.Rejected(admission.readWasThrottled(table, table.id()));
  }

  private void settleRead(TableSchema schema, long taken, long consumed) {
    @Nullable Table table = catalogue.find(schema.name());
    if (table != null) {
      admission.settleRead(table, table.id(), taken, consumed);
    }
  }

  /// Takes each table's tokens in one step, so that a transaction larger than the bucket is
  /// admitted on credit.
  ///
  /// @return one reason per action if any table was throttled, otherwise an empty list
  private List<Reason> takeTokens(
      List<TableSchema> tables,
      List<Long> halves,
      BiFunction<Table, Long, @Nullable ApiException> take) {
    Map<String, Long> sums = new LinkedHashMap<>();
    for (int i = 0; i < tables.size(); i++) {
      sums.merge(tables.get(i).name(), halves.get(i), Long::sum);
    }
    Map<String, Reason> rejected = new HashMap<>();
    sums.forEach((name, sum) -> {
      @Nullable Table table = catalogue.find(name);
      @Nullable ApiException rejection = table == null ? null : take.apply(table, sum);
      if (rejection != null) {
        rejected.put(name, new Reason.Rejected(rejection));
      }
    });
    if (rejected.isEmpty()) {
      return List.of();
    }
    admission.throttledRequest();
    return tables.stream()
        .map(table -> rejected.getOrDefault(table.name(), Reason.None.INSTANCE))
        .toList();
  }
}
