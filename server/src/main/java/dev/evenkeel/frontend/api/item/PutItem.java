package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.Needs;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.frontend.api.Reply;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
import java.util.SequencedMap;

/// Creates an item, or replaces the item with the same key.
///
/// Source:
/// [PutItem](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_PutItem.html)
final class PutItem implements Operation {
  private static final Structure.Builder INPUT = Structure.of("PutItemInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<BinaryItem> ITEM = INPUT.required("Item", ItemShapes.ITEM);
  private static final Member<SequencedMap<String, Members>> EXPECTED =
      INPUT.optional("Expected", ItemShapes.Expected.MAP);
  private static final Member<String> RETURN_VALUES =
      INPUT.optional("ReturnValues", ItemShapes.RETURN_VALUES);
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> RETURN_ITEM_COLLECTION_METRICS =
      INPUT.optional("ReturnItemCollectionMetrics", ItemShapes.RETURN_ITEM_COLLECTION_METRICS);
  private static final Member<String> CONDITIONAL_OPERATOR =
      INPUT.optional("ConditionalOperator", ItemShapes.CONDITIONAL_OPERATOR);
  private static final Member<String> CONDITION_EXPRESSION =
      INPUT.optional("ConditionExpression", Shape.string());
  private static final Member<SequencedMap<String, String>> NAMES =
      INPUT.optional("ExpressionAttributeNames", ItemShapes.NAMES);
  private static final Member<BinaryItem> VALUES =
      INPUT.optional("ExpressionAttributeValues", ItemShapes.VALUES);
  private static final Member<String> RETURN_ON_FAILURE =
      INPUT.optional(
          "ReturnValuesOnConditionCheckFailure",
          ItemShapes.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE);
  private static final Structure SHAPE = INPUT.build();
  private static final ConditionParameters.Keys CONDITION =
      new ConditionParameters.Keys(
          CONDITION_EXPRESSION, EXPECTED, CONDITIONAL_OPERATOR, NAMES, VALUES);

  private final ItemService service;

  PutItem(ItemService service) {
    this.service = service;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    new ItemAccess("dynamodb:PutItem", in.need(TABLE_NAME))
        .items(() -> List.of(in.need(ITEM)))
        .condition(new ConditionParameters(service.expressions(), in, CONDITION)::condition)
        .returns(in.get(RETURN_VALUES, "NONE"), in.get(RETURN_ON_FAILURE))
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), true);
    ConditionParameters parameters = new ConditionParameters(service.expressions(), in, CONDITION);
    parameters.checkCombination();
    BinaryItem item = in.need(ITEM);
    WriteResponse.Attributes attributes = WriteResponse.oldOrNone(in.get(RETURN_VALUES, "NONE"));
    Condition condition = parameters.condition();
    String tableName = in.need(TABLE_NAME);
    reply.markRequestValid();
    Table entry = service.tableEntry(tableName);
    TableSchema table = entry.schema();
    ItemWrites.checkSize(item);
    ItemWrite write = ItemWrites.put(entry, item, condition);
    WriteResponse response =
        new WriteResponse(
            tableName,
            table,
            write.partition(),
            attributes,
            in.get(RETURN_CONSUMED_CAPACITY),
            in.get(RETURN_ITEM_COLLECTION_METRICS),
            in.get(RETURN_ON_FAILURE));
    service.write(write, response, reply);
  }
}
