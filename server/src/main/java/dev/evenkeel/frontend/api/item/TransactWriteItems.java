package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.transaction.Coordinator;
import dev.evenkeel.service.transaction.WriteResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.IntToLongFunction;

/// Atomically puts, updates, deletes and checks up to 100 items in one or more tables.
///
/// Source:
/// [TransactWriteItems](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactWriteItems.html)
final class TransactWriteItems implements Operation.WithCaller {
  private static final Structure.Builder ITEM_INPUT = Structure.of("TransactWriteItem");
  private static final Member<Members> CONDITION_CHECK =
      ITEM_INPUT.optional("ConditionCheck", TransactActions.Check.SHAPE);
  private static final Member<Members> PUT = ITEM_INPUT.optional("Put", TransactActions.Put.SHAPE);
  private static final Member<Members> DELETE =
      ITEM_INPUT.optional("Delete", TransactActions.Delete.SHAPE);
  private static final Member<Members> UPDATE =
      ITEM_INPUT.optional("Update", TransactActions.Update.SHAPE);
  private static final Structure.Builder INPUT = Structure.of("TransactWriteItemsInput");
  private static final Member<List<Members>> TRANSACT_ITEMS =
      INPUT.required(
          "TransactItems",
          Shape.list(
              ITEM_INPUT.buildNonEmpty(
                  "TransactWriteRequest should contain Delete or Put or Update or ConditionCheck"),
              1,
              Limits.TRANSACTION_ACTIONS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> RETURN_ITEM_COLLECTION_METRICS =
      INPUT.optional("ReturnItemCollectionMetrics", ItemShapes.RETURN_ITEM_COLLECTION_METRICS);
  private static final Member<String> CLIENT_REQUEST_TOKEN =
      INPUT.optional("ClientRequestToken", Shape.string(1, Limits.REQUEST_TOKEN_CHARS_MAX));
  private static final Structure SHAPE = INPUT.build();

  private final ItemService service;
  private final AdmittedTransactions transactions;
  private final Expressions expressions;

  TransactWriteItems(ItemService service, Coordinator coordinator) {
    this.service = service;
    this.transactions = service.admitted(coordinator);
    this.expressions = service.expressions().showingSizes();
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    for (Members item : in.need(TRANSACT_ITEMS)) {
      requireOneAction(item);
      describe(item)
          .within(name())
          .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
          .declare(needs);
    }
  }

  private ItemAccess describe(Members item) {
    if (item.has(PUT)) {
      return TransactActions.Put.describe(item.need(PUT), expressions);
    }
    if (item.has(UPDATE)) {
      return TransactActions.Update.describe(item.need(UPDATE), expressions);
    }
    return item.has(DELETE)
        ? TransactActions.Delete.describe(item.need(DELETE), expressions)
        : TransactActions.Check.describe(item.need(CONDITION_CHECK), expressions);
  }

  @Override
  public Response run(Members in, Caller caller) {
    List<TransactActions.ParsedAction> parsed = parse(in.need(TRANSACT_ITEMS));
    parsed.forEach(each -> service.count(caller, each.tableName(), true));
    List<String> tables = parsed.stream().map(TransactActions.ParsedAction::tableName).toList();
    ItemService.requireOneAccount(tables);
    List<TransactionAction> actions = new ArrayList<>();
    TransactionKeys keys = new TransactionKeys();
    for (TransactActions.ParsedAction each : parsed) {
      TransactionAction action = each.on(service, keys);
      if (action != null) {
        actions.add(action);
      }
    }
    keys.check();
    WriteResult result =
        transactions.write(
            in.get(CLIENT_REQUEST_TOKEN),
            List.of(
                in.get(RETURN_CONSUMED_CAPACITY, "NONE"),
                in.get(RETURN_ITEM_COLLECTION_METRICS, "NONE")),
            actions,
            caller.budget());
    return switch (result) {
      case WriteResult.Committed(var effects) ->
          response(
              in,
              TransactionCapacity.written(tables, actions, effects),
              collections(parsed, actions, i -> effects.get(i).collectionBytes()));
      // The ledger does not keep the sizes, so a repeated request gets the lowest estimate.
      case WriteResult.Repeated _ ->
          response(
              in,
              repeated(in, tables, actions),
              collections(
                  parsed,
                  actions,
                  i ->
                      actions.get(i).write().table().localIndexes().isEmpty()
                          ? ItemCollectionMetrics.UNKNOWN
                          : 0));
      default -> throw TransactionErrors.of(result);
    };
  }

  /// Parses the actions and performs the checks that do not need the tables.
  private List<TransactActions.ParsedAction> parse(List<Members> items) {
    items.forEach(TransactWriteItems::requireOneAction);
    List<TransactActions.ParsedAction> parsed = new ArrayList<>();
    long bytes = 0;
    for (Members item : items) {
      TransactActions.ParsedAction each = parse(item);
      bytes += each.bytes();
      parsed.add(each);
    }
    if (bytes > Limits.TRANSACTION_BYTES_MAX) {
      throw ApiException.transactionTooLarge(bytes);
    }
    return parsed;
  }

  private static void requireOneAction(Members item) {
    int actions = 0;
    for (Member<Members> kind : List.of(CONDITION_CHECK, PUT, DELETE, UPDATE)) {
      actions += item.has(kind) ? 1 : 0;
    }
    if (actions > 1) {
      throw ApiException.validation(
          "TransactItems can only contain one of Check, Put, Update or Delete");
    }
  }

  private TransactActions.ParsedAction parse(Members item) {
    if (item.has(PUT)) {
      return TransactActions.Put.parse(item.need(PUT), expressions);
    }
    if (item.has(UPDATE)) {
      return TransactActions.Update.parse(item.need(UPDATE), expressions);
    }
    return item.has(DELETE)
        ? TransactActions.Delete.parse(item.need(DELETE), expressions)
        : TransactActions.Check.parse(item.need(CONDITION_CHECK), expressions);
  }

  private SequencedMap<String, ConsumedCapacity> repeated(
      Members in, List<String> tables, List<TransactionAction> actions) {
    return ConsumedCapacity.isRequested(in.get(RETURN_CONSUMED_CAPACITY))
        ? TransactionCapacity.repeated(tables, actions, service.router())
        : new LinkedHashMap<>();
  }

  /// @param bytes the size of the item collection of the action at a position
  private static SequencedMap<String, List<ItemCollectionMetrics>> collections(
      List<TransactActions.ParsedAction> parsed,
      List<TransactionAction> actions,
      IntToLongFunction bytes) {
    SequencedMap<String, List<ItemCollectionMetrics>> collections = new LinkedHashMap<>();
    for (int i = 0; i < actions.size(); i++) {
      ItemCollectionMetrics collection =
          ItemCollectionMetrics.of(
              actions.get(i).write().table(),
              actions.get(i).write().partition(),
              bytes.applyAsLong(i));
      if (collection.isKnown() && parsed.get(i).changes()) {
        collections
            .computeIfAbsent(parsed.get(i).tableName(), _ -> new ArrayList<>())
            .add(collection);
      }
    }
    return collections;
  }

  private static Response response(
      Members in,
      SequencedMap<String, ConsumedCapacity> consumed,
      SequencedMap<String, List<ItemCollectionMetrics>> collections) {
    JsonOut out = JsonOut.start();
    if ("SIZE".equals(in.get(RETURN_ITEM_COLLECTION_METRICS)) && !collections.isEmpty()) {
      ItemCollectionMetrics.write(out, collections);
    }
    ConsumedCapacity.write(out, consumed.values(), in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }
}
