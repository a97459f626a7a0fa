package dev.evenkeel.api.item;

import dev.evenkeel.api.Operation;
import dev.evenkeel.api.Reply;
import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.expression.Update;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.model.TableSchema;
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
  public String name() {
    return "UpdateItem";
  }

  @Override
  public Structure input() {
    return SHAPE;
  }

  @Override
  public void run(Members in, Reply reply) {
    ConditionParameters parameters = new ConditionParameters(service.expressions(), in, CONDITION);
    parameters.checkTogether(UPDATE_EXPRESSION, ATTRIBUTE_UPDATES);
    BinaryItem key = in.need(KEY);
    ConditionParameters.WithUpdate stated =
        parameters.withUpdate(UPDATE_EXPRESSION, ATTRIBUTE_UPDATES);
    String tableName = in.need(TABLE_NAME);
    reply.requestIsSound();
    TableSchema table = service.table(tableName);
    ItemWrite write = ItemWrites.update(table, key, stated.update(), stated.condition());
    WriteAnswer answer =
        new WriteAnswer(
            tableName,
            table,
            write.partition(),
            attributes(in.get(RETURN_VALUES, "NONE"), stated.update()),
            in.get(RETURN_CONSUMED_CAPACITY),
            in.get(RETURN_ITEM_COLLECTION_METRICS),
            in.get(RETURN_ON_FAILURE));
    service.write(write, answer, reply);
  }

  private static WriteAnswer.Attributes attributes(String returnValues, Update update) {
    return switch (returnValues) {
      case "ALL_OLD" -> WriteAnswer.Attributes.ALL_OLD;
      case "ALL_NEW" -> WriteAnswer.Attributes.ALL_NEW;
      case "UPDATED_OLD" -> WriteAnswer.Attributes.updatedOld(update);
      case "UPDATED_NEW" -> WriteAnswer.Attributes.updatedNew(update);
      default -> WriteAnswer.Attributes.NONE;
    };
  }
}
