package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.service.transaction.Coordinator;
import dev.evenkeel.service.transaction.ItemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Atomically reads up to 100 items from one or more tables.
///
/// Source:
/// [TransactGetItems](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactGetItems.html)
public final class TransactGetItems implements Operation.WithCaller {
  private static final Structure.Builder GET_INPUT = Structure.of("Get");
  private static final Member<BinaryItem> KEY = GET_INPUT.required("Key", ItemShapes.KEY);
  private static final Member<String> TABLE_NAME =
      GET_INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<String> PROJECTION_EXPRESSION =
      GET_INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      GET_INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Structure.Builder ITEM_INPUT = Structure.of("TransactGetItem");
  private static final Member<Members> GET = ITEM_INPUT.required("Get", GET_INPUT.build());
  private static final Structure.Builder INPUT = Structure.of("TransactGetItemsInput");
  private static final Member<List<Members>> TRANSACT_ITEMS =
      INPUT.required(
          "TransactItems", Shape.list(ITEM_INPUT.build(), 1, Limits.TRANSACTION_ACTIONS_MAX));
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Structure SHAPE = INPUT.build();
  private static final ProjectionParameters.Keys PROJECTION =
      new ProjectionParameters.Keys(PROJECTION_EXPRESSION, null, NAMES);

  private static final int BYTES_TYPICAL = 1024;

  private final ItemService service;
  private final AdmittedTransactions transactions;

  TransactGetItems(ItemService service, Coordinator coordinator) {
    this.service = service;
    this.transactions = service.admitted(coordinator);
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    for (Members item : in.need(TRANSACT_ITEMS)) {
      Members get = item.need(GET);
      new ProjectionParameters(service.expressions(), get, PROJECTION)
          .describe(new ItemAccess("dynamodb:GetItem", get.need(TABLE_NAME)))
          .items(() -> List.of(get.need(KEY)))
          .within(name())
          .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
          .declare(needs);
    }
  }

  @Override
  public Response run(Members in, Caller caller) {
    ResponseBudget budget = caller.budget();
    List<Members> gets = in.need(TRANSACT_ITEMS).stream().map(item -> item.need(GET)).toList();
    List<@Nullable Projection> projections = new ArrayList<>();
    for (Members get : gets) {
      service.count(caller, get.need(TABLE_NAME), false);
      projections.add(projection(get));
    }
    ItemService.requireOneAccount(() -> gets.stream().map(get -> get.need(TABLE_NAME)).iterator());
    return response(
        in, gets, projections, transactions.read(items(gets, projections), budget), budget);
  }

  /// Performs the checks that do not need the table, including those of the key's values, and
  /// returns the projection.
  private @Nullable Projection projection(Members get) {
    ProjectionParameters parameters =
        new ProjectionParameters(service.expressions(), get, PROJECTION);
    get.requireValid(KEY);
    return parameters.projection();
  }

  private List<ItemKey> items(List<Members> gets, List<@Nullable Projection> projections) {
    List<ItemKey> items = new ArrayList<>();
    TransactionKeys keys = new TransactionKeys();
    for (int i = 0; i < gets.size(); i++) {
      Members get = gets.get(i);
      TableSchema table = service.table(get.need(TABLE_NAME));
      ItemKeys.Key key = keys.add(table, () -> ItemKeys.ofKey(table.keys(), get.need(KEY)));
      @Nullable Projection projection = projections.get(i);
      @Nullable ItemKey item =
          key == null
              ? null
              : keys.validate(() -> {
                ProjectionParameters.check(projection, table);
                return new ItemKey(table, key.partition(), key.sort());
              });
      if (item != null) {
        items.add(item);
      }
    }
    keys.check();
    return items;
  }

  private Response response(
      Members in,
      List<Members> gets,
      List<@Nullable Projection> projections,
      List<@Nullable BinaryItem> items,
      ResponseBudget budget) {

    JsonOut out = JsonOut.start(BYTES_TYPICAL, budget);
    out.array("Responses");
    for (int i = 0; i < items.size(); i++) {
      BinaryItem item = items.get(i);
      Projection projection = projections.get(i);
      BinaryItem shown = item == null || projection == null ? item : projection.apply(item);
      out.object();
      if (shown != null && shown.count() > 0) {
        out.name("Item");
        out.item(shown);
      }
      out.end();
    }
    out.endArray();
    List<String> tables = gets.stream().map(get -> get.need(TABLE_NAME)).toList();
    SequencedMap<String, ConsumedCapacity> consumed =
        TransactionCapacity.read(tables, items, service.router());
    ConsumedCapacity.write(out, consumed.values(), in.get(RETURN_CONSUMED_CAPACITY));
    return Response.ok(out);
  }
}
