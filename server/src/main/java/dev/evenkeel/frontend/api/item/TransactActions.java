package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.TransactionAction;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import dev.evenkeel.frontend.api.wire.Shape;
import dev.evenkeel.frontend.api.wire.Structure;
import java.util.List;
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

    ItemAccess describe(String action, Members in, Member<BinaryItem> itemOrKey) {
      return new ItemAccess(action, in.need(tableName))
          .items(() -> List.of(in.need(itemOrKey)))
          .returns(action.equals(Check.ACTION) ? null : "NONE", in.get(onFailure));
    }

    /// Parses an action that specifies only a key and a condition.
    ParsedAction ofKey(
        Members in,
        Expressions expressions,
        Member<BinaryItem> key,
        ItemWrite.Change change,
        boolean changes) {
      @Nullable Condition parsed = of(in, expressions).condition();
      return new ParsedAction(
          in.need(tableName),
          lookup(in.need(key)),
          parsed,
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
  record ParsedAction(
      String tableName,
      Function<Table, ItemKeys.Key> key,
      @Nullable Condition condition,
      Function<TableSchema, ItemWrite.Change> change,
      boolean returnsItem,
      int bytes,
      boolean changes) {
    /// @return null if the action does not match the table's schema; `keys` reports the error later
    @Nullable TransactionAction on(ItemService service, TransactionKeys keys) {
      Table entry = service.tableEntry(tableName);
      TableSchema table = entry.schema();
      ItemKeys.Key found = keys.add(table, () -> key.apply(entry));
      return found == null
          ? null
          : keys.validate(() -> {
            ItemWrite.Change resolved = change.apply(table);
            ConditionParameters.on(condition, table);
            return new TransactionAction(
                new ItemWrite(table, found.partition(), found.sort(), condition, resolved),
                returnsItem);
          });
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

    static ItemAccess describe(Members in, Expressions expressions) {
      return PARAMETERS
          .describe("dynamodb:PutItem", in, ITEM)
          .condition(PARAMETERS.of(in, expressions)::condition);
    }

    static ParsedAction parse(Members in, Expressions expressions) {
      ConditionParameters parsed = PARAMETERS.of(in, expressions);
      BinaryItem item = in.need(ITEM);
      ItemWrites.checkSize(item);
      return new ParsedAction(
          in.need(PARAMETERS.tableName),
          table -> ItemKeys.ofItem(table, item),
          parsed.condition(),
          _ -> new ItemWrite.Change.Put(item),
          PARAMETERS.returnsItem(in),
          item.weight(),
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

    static ItemAccess describe(Members in, Expressions expressions) {
      return PARAMETERS
          .describe("dynamodb:UpdateItem", in, KEY)
          .attributes(_ -> PARAMETERS.of(in, expressions).attributes(UPDATE_EXPRESSION, null));
    }

    static ParsedAction parse(Members in, Expressions expressions) {
      ConditionParameters parameters = PARAMETERS.of(in, expressions);
      parameters.checkCombination(UPDATE_EXPRESSION, null);
      BinaryItem key = in.need(KEY);
      ConditionParameters.WithUpdate parsed = parameters.withUpdate(UPDATE_EXPRESSION, null);
      parsed.update().checkSize();
      return new ParsedAction(
          in.need(PARAMETERS.tableName),
          lookup(key),
          parsed.condition(),
          table -> {
            parsed.update().rejectKeyUpdates(table.keys());
            KeyAttributes.requireScalars(parsed.update(), table.keys(), table.indexKeys());
            return new ItemWrite.Change.Modify(parsed.update());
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

    static ItemAccess describe(Members in, Expressions expressions) {
      return PARAMETERS
          .describe("dynamodb:DeleteItem", in, KEY)
          .condition(PARAMETERS.of(in, expressions)::condition);
    }

    static ParsedAction parse(Members in, Expressions expressions) {
      return PARAMETERS.ofKey(in, expressions, KEY, ItemWrite.Change.Delete.INSTANCE, true);
    }
  }

  /// Checks a condition without changing the item.
  static final class Check {
    private static final String ACTION = "dynamodb:ConditionCheckItem";
    private static final Structure.Builder INPUT = Structure.of("ConditionCheck");
    private static final Member<BinaryItem> KEY = INPUT.required("Key", ItemShapes.KEY);
    private static final Parameters PARAMETERS = Parameters.of(INPUT, true);
    static final Structure SHAPE = INPUT.build();

    private Check() {}

    static ItemAccess describe(Members in, Expressions expressions) {
      return PARAMETERS
          .describe(ACTION, in, KEY)
          .condition(PARAMETERS.of(in, expressions)::condition);
    }

    static ParsedAction parse(Members in, Expressions expressions) {
      return PARAMETERS.ofKey(in, expressions, KEY, ItemWrite.Change.Check.INSTANCE, false);
    }
  }
}
