package dev.evenkeel.api.item;

import dev.evenkeel.api.wire.Member;
import dev.evenkeel.api.wire.Members;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.api.wire.Structure;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.expression.Condition;
import dev.evenkeel.expression.Expressions;
import dev.evenkeel.expression.KeyAttributes;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.TransactionAction;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSchema;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The shapes and parsers of the four kinds of transaction write action.
final class TransactActions {
  private TransactActions() {}

  /// The members common to all actions.
  private record Parameters(
      Member<String> tableName, ConditionParameters.Keys condition, Member<String> onFailure) {
    static Parameters of(Structure.Builder input, boolean needsCondition) {
      return new Parameters(
          input.required("TableName", Shape.itemsTableName()),
          new ConditionParameters.Keys(
              needsCondition
                  ? input.required("ConditionExpression", Shape.string())
                  : input.optional("ConditionExpression", Shape.string()),
              null,
              null,
              input.optional("ExpressionAttributeNames", ItemShapes.NAMES),
              input.optional("ExpressionAttributeValues", ItemShapes.VALUES)),
          input.optional(
              "ReturnValuesOnConditionCheckFailure",
              ItemShapes.RETURN_VALUES_ON_CONDITION_CHECK_FAILURE));
    }

    ConditionParameters of(Members in, Expressions expressions) {
      return new ConditionParameters(expressions, in, condition);
    }

    boolean returnsItem(Members in) {
      return "ALL_OLD".equals(in.get(onFailure));
    }

    /// Parses an action that specifies only a key and a condition.
    Read ofKey(
        Members in,
        Expressions expressions,
        Member<BinaryItem> key,
        ItemWrite.Change change,
        boolean changes) {
      ConditionParameters stated = of(in, expressions);
      stated.checkTogether();
      BinaryItem found = in.need(key);
      return new Read(
          in.need(tableName),
          lookup(found),
          stated.condition(),
          _ -> change,
          returnsItem(in),
          0,
          changes);
    }
  }

  /// An action whose expressions have been parsed.
  ///
  /// @param tableName the table name or ARN as given in the request
  /// @param key extracts the key and validates it against the table
  /// @param condition not yet validated against the table's keys
  /// @param change builds the action's change once the table is known
  /// @param bytes the size of the item for a put; 0 for other actions
  record Read(
      String tableName,
      Function<Table, ItemKeys.Key> key,
      @Nullable Condition condition,
      Function<TableSchema, ItemWrite.Change> change,
      boolean returnsItem,
      int bytes,
      boolean changes) {
    /// @return null if the key does not match the table's schema; `keys` reports the error later
    @Nullable TransactionAction on(ItemService service, TransactionKeys keys) {
      Table known = service.known(tableName);
      TableSchema table = known.schema();
      ItemKeys.Key found = keys.add(table, () -> key.apply(known));
      ItemWrite.Change does = change.apply(table);
      ConditionParameters.on(condition, table);
      return found == null
          ? null
          : new TransactionAction(
              new ItemWrite(table, found.partition(), found.sort(), condition, does), returnsItem);
    }
  }

  private static Function<Table, ItemKeys.Key> lookup(BinaryItem key) {
    return table -> ItemKeys.ofKey(table.schema().keys(), key);
  }

  /// Creates an item, or replaces the item with the same key.
  static final class Put {
    private static final Structure.Builder INPUT = Structure.of("Put");
    private static final Member<BinaryItem> ITEM = INPUT.required("Item", ItemShapes.ITEM);
    private static final Parameters PARAMETERS = Parameters.of(INPUT, false);
    static final Structure SHAPE = INPUT.build();

    private Put() {}

    static Read read(Members in, Expressions expressions) {
      ConditionParameters stated = PARAMETERS.of(in, expressions);
      stated.checkTogether();
      BinaryItem item = in.need(ITEM);
      ItemWrites.checkSize(item);
      return new Read(
          in.need(PARAMETERS.tableName),
          table -> ItemKeys.ofItem(table, item),
          stated.condition(),
          _ -> new ItemWrite.Change.Put(item),
          PARAMETERS.returnsItem(in),
          item.size(),
          true);
    }
  }

  /// Updates an item's attributes, creating the item if necessary.
  static final class Update {
    private static final Structure.Builder INPUT = Structure.of("Update");
    private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
    private static final Member<String> UPDATE_EXPRESSION =
        INPUT.required("UpdateExpression", Shape.string());
    private static final Parameters PARAMETERS = Parameters.of(INPUT, false);
    static final Structure SHAPE = INPUT.build();

    private Update() {}

    static Read read(Members in, Expressions expressions) {
      ConditionParameters parameters = PARAMETERS.of(in, expressions);
      parameters.checkTogether(UPDATE_EXPRESSION, null);
      BinaryItem key = in.need(KEY);
      ConditionParameters.WithUpdate stated = parameters.withUpdate(UPDATE_EXPRESSION, null);
      return new Read(
          in.need(PARAMETERS.tableName),
          lookup(key),
          stated.condition(),
          table -> {
            stated.update().refuseKeys(table.keys());
            KeyAttributes.requireScalars(stated.update(), table.keys(), table.indexKeys());
            return new ItemWrite.Change.Modify(stated.update());
          },
          PARAMETERS.returnsItem(in),
          0,
          true);
    }
  }

  /// Deletes an item by key.
  static final class Delete {
    private static final Structure.Builder INPUT = Structure.of("Delete");
    private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
    private static final Parameters PARAMETERS = Parameters.of(INPUT, false);
    static final Structure SHAPE = INPUT.build();

    private Delete() {}

    static Read read(Members in, Expressions expressions) {
      return PARAMETERS.ofKey(in, expressions, KEY, ItemWrite.Change.Delete.INSTANCE, true);
    }
  }

  /// Checks a condition without changing the item.
  static final class Check {
    private static final Structure.Builder INPUT = Structure.of("ConditionCheck");
    private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
    private static final Parameters PARAMETERS = Parameters.of(INPUT, true);
    static final Structure SHAPE = INPUT.build();

    private Check() {}

    static Read read(Members in, Expressions expressions) {
      return PARAMETERS.ofKey(in, expressions, KEY, ItemWrite.Change.Check.INSTANCE, false);
    }
  }
}
