package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Update;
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

/// Updates an item's attributes, creating the item if necessary.
///
/// Source:
/// [UpdateItem](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_UpdateItem.html)
final class UpdateItem implements Operation {
  private static final Structure.Builder INPUT = Structure.of("UpdateItemInput");
  private static final Member<String> TABLE_NAME =
      INPUT.required("TableName", Shape.itemsTableName());
  private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
  private static final Member<SequencedMap<String, Members>> ATTRIBUTE_UPDATES =
      INPUT.optional("AttributeUpdates", ItemShapes.AttributeUpdate.MAP);
  private static final Member<SequencedMap<String, Members>> EXPECTED =
      INPUT.optional("Expected", ItemShapes.Expected.MAP);
  private static final Member<String> CONDITIONAL_OPERATOR =
      INPUT.optional("ConditionalOperator", ItemShapes.CONDITIONAL_OPERATOR);
  private static final Member<String> RETURN_VALUES =
      INPUT.optional("ReturnValues", ItemShapes.RETURN_VALUES);
  private static final Member<String> RETURN_CONSUMED_CAPACITY =
      INPUT.optional("ReturnConsumedCapacity", ItemShapes.RETURN_CONSUMED_CAPACITY);
  private static final Member<String> RETURN_ITEM_COLLECTION_METRICS =
      INPUT.optional("ReturnItemCollectionMetrics", ItemShapes.RETURN_ITEM_COLLECTION_METRICS);
  private static final Member<String> UPDATE_EXPRESSION =
      INPUT.optional("UpdateExpression", Shape.string());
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

  UpdateItem(ItemService service) {
    this.service = service;
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void needs(Members in, Needs needs) {
    new ItemAccess("dynamodb:UpdateItem", in.need(TABLE_NAME))
        .items(() -> List.of(in.need(KEY)))
        .attributes(_ ->
            new ConditionParameters(service.expressions(), in, CONDITION)
                .attributes(UPDATE_EXPRESSION, ATTRIBUTE_UPDATES))
        .returns(in.get(RETURN_VALUES, "NONE"), in.get(RETURN_ON_FAILURE))
        .consumedCapacity(in.get(RETURN_CONSUMED_CAPACITY))
        .declare(needs);
  }

  @Override
  public void run(Members in, Reply reply) {
    service.count(reply.caller(), in.need(TABLE_NAME), true);
    ConditionParameters parameters = new ConditionParameters(service.expressions(), in, CONDITION);
    parameters.checkCombination(UPDATE_EXPRESSION, ATTRIBUTE_UPDATES);
    BinaryItem key = in.need(KEY);
    ConditionParameters.WithUpdate parsed =
        parameters.withUpdate(UPDATE_EXPRESSION, ATTRIBUTE_UPDATES);
    String tableName = in.need(TABLE_NAME);
    reply.markRequestValid();

    TableSchema table = service.table(tableName);
    ItemWrite write = ItemWrites.update(table, key, parsed.update(), parsed.condition());
    parsed.update().checkSize();
    WriteResponse response =
        new WriteResponse(
            tableName,
            table,
            write.partition(),
            attributes(in.get(RETURN_VALUES, "NONE"), parsed.update()),
            in.get(RETURN_CONSUMED_CAPACITY),
            in.get(RETURN_ITEM_COLLECTION_METRICS),
            in.get(RETURN_ON_FAILURE));
    service.write(write, response, reply);
  }

  private static WriteResponse.Attributes attributes(String returnValues, Update update) {
    return switch (returnValues) {
      case "ALL_OLD" -> WriteResponse.Attributes.ALL_OLD;
      case "ALL_NEW" -> WriteResponse.Attributes.ALL_NEW;
      case "UPDATED_OLD" -> WriteResponse.Attributes.updatedOld(update);
      case "UPDATED_NEW" -> WriteResponse.Attributes.updatedNew(update);
      default -> WriteResponse.Attributes.NONE;
    };
  }
}
