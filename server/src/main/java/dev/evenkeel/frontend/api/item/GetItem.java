package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.Response;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Reads an item by key.
///
/// Source:
/// [GetItem](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_GetItem.html)
public final class GetItem implements Operation {
  private static final Structure.Builder INPUT = Structure.of("GetItemInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
  private static final Member<List<String>> ATTRIBUTES_TO_GET =
      INPUT.optional("AttributesToGet", ItemShapes.ATTRIBUTE_NAMES);
  private static final Member<Boolean> CONSISTENT_READ =
      INPUT.optional("ConsistentRead", Shape.bool());
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> PROJECTION_EXPRESSION =
      INPUT.optional("ProjectionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Structure SHAPE =
      INPUT.buildValidatingFirst(TABLE_NAME, KEY, ATTRIBUTES_TO_GET);
  private static final ProjectionParameters.Keys PROJECTION =
      new ProjectionParameters.Keys(PROJECTION_EXPRESSION, ATTRIBUTES_TO_GET, NAMES);

  /// Allowance for braces, quotes and type names in addition to the item's size.
  private static final int OVERHEAD_BYTES = 512;

  private final ItemService service;

  GetItem(ItemService service) {
    this.service = service;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    new ProjectionParameters(service.expressions(), in, PROJECTION)
        .describe(new ItemAccess("dynamodb:GetItem", in.need(TABLE_NAME)))
        .items(() -> List.of(in.need(KEY)))
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), false);
    ProjectionParameters parameters =
        new ProjectionParameters(service.expressions(), in, PROJECTION);
    parameters.checkCombination();
    BinaryItem given = in.need(KEY);
    @Nullable Projection projection = parameters.projection();
    reply.markRequestValid();
    TableSchema table = service.table(in.need(TABLE_NAME));
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given);
    ProjectionParameters.check(projection, table);
    service
        .router()
        .read(
            table,
            key.partition(),
            key.sort(),
            in.get(CONSISTENT_READ, false),
            outcome ->
                reply.completeWithItems(
                    outcome instanceof ReadOutcome.Item(var item) ? BinaryItem.weightOf(item) : 0,
                    () -> respond(outcome, projection, in, reply.budget())));
  }

  private Response respond(
      ReadOutcome outcome, @Nullable Projection projection, Members in, ResponseBudget budget) {
    @Nullable BinaryItem item = item(outcome);
    int size = BinaryItem.sizeOf(item);
    @Nullable BinaryItem shown = item == null || projection == null ? item : projection.apply(item);
    String capacity = in.get(RETURN_CONSUMED_CAPACITY);
    if (shown != null && !ConsumedCapacity.isRequested(capacity)) {
      return new Response(200, JsonOut.onlyItem(shown, size + OVERHEAD_BYTES, budget), "");
    }
    JsonOut out = JsonOut.start(size + OVERHEAD_BYTES, budget);
    if (shown != null) {
      out.name("Item").item(shown);
    }
    if (ConsumedCapacity.isRequested(capacity)) {
      consumed(service.router(), in.need(TABLE_NAME), item, in.get(CONSISTENT_READ, false))
          .write(out, capacity);
    }
    return Response.ok(out);
  }

  /// Returns the item that was read, or null if it does not exist.
  ///
  /// @throws ApiException the throttling error if the read was throttled, or an InternalServerError
  ///   if it failed
  public static @Nullable BinaryItem item(ReadOutcome outcome) {
    return switch (outcome) {
      case ReadOutcome.Item(var item) -> item;
      case ReadRejected(var error) -> throw error;
      case ReadFailed(var reason) ->
          throw ApiException.internal("The item cannot be read now: " + reason);
      case NotLeader _ ->
          throw ApiException.internal(
              "The item cannot be read now: the partition has no known leader");
    };
  }

  /// Returns the capacity consumed by reading an item. `item` is null if the item does not exist.
  public static ConsumedCapacity consumed(
      AdmittedRouter router, String tableName, @Nullable BinaryItem item, boolean consistent) {
    return new ConsumedCapacity(tableName)
        .table(Capacity.readHalves(router.billedSize(tableName).of(item), consistent));
  }
}
