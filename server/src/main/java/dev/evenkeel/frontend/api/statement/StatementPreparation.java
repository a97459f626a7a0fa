package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.LocalIndex;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.data.partiql.BoundStatement;
import dev.evenkeel.data.partiql.BoundStatement.Returning;
import dev.evenkeel.data.partiql.ReadPlan;
import dev.evenkeel.frontend.api.Caller;
import dev.evenkeel.frontend.api.item.GlobalRange;
import dev.evenkeel.frontend.api.item.ItemKeys;
import dev.evenkeel.frontend.api.item.ItemService;
import dev.evenkeel.frontend.api.item.ItemWrites;
import dev.evenkeel.frontend.api.item.QueryRange;
import dev.evenkeel.frontend.api.item.SearchRange;
import dev.evenkeel.frontend.api.item.WriteResponse;
import dev.evenkeel.frontend.api.wire.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Resolves a statement against its table and translates it into a native request.
final class StatementPreparation {
  private final ItemService service;

  StatementPreparation(ItemService service) {
    this.service = service;
  }

  /// @param consistent the request's ConsistentRead
  /// @throws ApiException a ResourceNotFoundException if the table does not exist, or a
  ///   ValidationException if the statement is invalid for the table
  PreparedStatement prepare(BoundStatement statement, boolean consistent) {
    return switch (statement) {
      case BoundStatement.Select select -> select(tableEntry(select.table()), select, consistent);
      case BoundStatement.Check check -> {
        var _ = tableEntry(check.table());
        throw ApiException.validation(
            "EXISTS can only be used in ExecuteTransaction write requests.");
      }
      default ->
          new PreparedStatement.Write(
              statement.table(),
              write(statement).get(),
              statement instanceof BoundStatement.Insert,
              returned(statement));
    };
  }

  /// Checks the form of a write or an EXISTS, and returns the step that checks its values against
  /// the table's keys. A transaction reports a fault in that step as a reason of its action.
  ///
  /// @throws ApiException in the same cases as [#prepare]
  Supplier<ItemWrite> write(BoundStatement statement) {
    if (statement instanceof BoundStatement.Insert(String _, BinaryItem item)) {
      ItemWrites.checkSize(item);
    }
    Table entry = tableEntry(statement.table());
    TableSchema table = entry.schema();
    KeySchema keys = table.keys();
    return switch (statement) {
      case BoundStatement.Insert insert ->
          () -> {
            insert.checkKey(keys);
            return ItemWrites.put(entry, insert.item(), insert.condition(keys));
          };
      case BoundStatement.Modify modify ->
          keyed(
              modify.on(keys),
              keys,
              (key, condition) -> ItemWrites.update(table, key, modify.update(), condition));
      case BoundStatement.Delete delete ->
          keyed(
              delete.on(keys), keys, (key, condition) -> ItemWrites.delete(table, key, condition));
      case BoundStatement.Check check ->
          keyed(check.on(keys), keys, (key, condition) -> check(table, key, condition));
      case BoundStatement.Select _ -> throw new IllegalArgumentException("a SELECT writes nothing");
    };
  }

  private static Supplier<ItemWrite> keyed(
      BoundStatement.Keyed keyed,
      KeySchema keys,
      BiFunction<BinaryItem, @Nullable Condition, ItemWrite> write) {
    return () -> {
      keyed.checkTypes(keys);
      return write.apply(keyed.key(), keyed.condition());
    };
  }

  /// Counts the request for the statement's table.
  void count(Caller caller, BoundStatement statement) {
    service.count(caller, statement.table(), !(statement instanceof BoundStatement.Select));
  }

  Table tableEntry(String tableName) {
    if (!Shape.isTableName(tableName)) {
      throw ApiException.validation(
          "Table name should be within the length [3, 255] and only contain 'a-z', 'A-Z', '0-9', '-', '_', '.'.");
    }
    return service.tableEntry(tableName);
  }

  private static ItemWrite check(
      TableSchema table, BinaryItem given, @Nullable Condition condition) {
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), given);
    return new ItemWrite(
        table, key.partition(), key.sort(), condition, ItemWrite.Change.Check.INSTANCE);
  }

  static WriteResponse.Attributes returned(BoundStatement statement) {
    if (!(statement instanceof BoundStatement.Modify modify)) {
      return statement instanceof BoundStatement.Delete delete && delete.returning() != null
          ? WriteResponse.Attributes.ALL_OLD
          : WriteResponse.Attributes.NONE;
    }
    @Nullable Returning returning = modify.returning();
    return switch (returning) {
      case null -> WriteResponse.Attributes.NONE;
      case ALL_OLD -> WriteResponse.Attributes.ALL_OLD;
      case ALL_NEW -> WriteResponse.Attributes.ALL_NEW;
      case MODIFIED_OLD -> WriteResponse.Attributes.updatedOld(modify.update());
      case MODIFIED_NEW -> WriteResponse.Attributes.updatedNew(modify.update());
    };
  }

  private PreparedStatement select(Table entry, BoundStatement.Select select, boolean consistent) {
    TableSchema table = entry.schema();
    GlobalIndex global =
        service.globalIndex(
            entry, select.index(), false, "Scan operation not supported on this index type");
    if (global != null) {
      if (consistent) {
        throw ApiException.validation(
            "Strongly consistent read is not supported on Global Secondary Indexes");
      }
      ReadPlan plan = plan(select, keys(global));
      GlobalRange entries = new GlobalRange(global);
      requireProjected(select, plan, entries);
      return new PreparedStatement.Search(select.table(), table, entries, plan, select.columns());
    }
    @Nullable LocalIndex local = index(table, select.index());
    QueryRange range = new QueryRange(table, local);
    ReadPlan plan = plan(select, range.keys());
    requireProjected(select, plan, range);
    if (plan instanceof ReadPlan.Item(AttributeValue partition, @Nullable AttributeValue sort)) {
      ItemKeys.Key key = ItemKeys.ofKey(table.keys(), key(table.keys(), partition, sort));
      return new PreparedStatement.ItemRead(select.table(), table, key, select.columns());
    }
    return new PreparedStatement.Search(select.table(), table, range, plan, select.columns());
  }

  /// Without a key, an attribute that the index does not project is simply missing.
  /// [StatementSearch] checks each branch of an OR when it reaches that branch.
  private static void requireProjected(
      BoundStatement.Select select, ReadPlan plan, SearchRange range) {
    if (plan instanceof ReadPlan.Ranges && select.index() != null && !select.hasBranches()) {
      range.requireFilterProjected(select.filtered());
    }
  }

  private static ReadPlan plan(BoundStatement.Select select, KeySchema keys) {
    ReadPlan plan = select.plan(keys);
    if (plan instanceof ReadPlan.Ranges keyed) {
      for (ReadPlan.KeyRange range : keyed.ranges()) {
        if (range.filter() != null) {
          KeyAttributes.rejectNegatedInBranch(range.filter(), keys);
        }
      }
    }
    return plan;
  }

  private static KeySchema keys(GlobalIndex index) {
    List<KeySchema.KeyAttribute> partition = index.keys().partition();
    List<KeySchema.KeyAttribute> sort = index.keys().sort();
    if (partition.size() > 1 || sort.size() > 1) {
      throw ApiException.validation(
          "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or"
              + " multi-attribute RANGE keys.");
    }
    return new KeySchema(partition.getFirst(), sort.isEmpty() ? null : sort.getFirst());
  }

  private static @Nullable LocalIndex index(TableSchema table, @Nullable String name) {
    if (name == null) {
      return null;
    }
    for (LocalIndex index : table.localIndexes()) {
      if (index.name().equals(name)) {
        return index;
      }
    }
    throw ApiException.validation("The table does not have the specified index");
  }

  private static BinaryItem key(
      KeySchema keys, AttributeValue partition, @Nullable AttributeValue sort) {
    Map<String, AttributeValue> key = new LinkedHashMap<>();
    key.put(keys.partition().name(), partition);
    KeySchema.KeyAttribute sortKey = keys.sort();
    if (sortKey != null && sort != null) {
      key.put(sortKey.name(), sort);
    }
    return BinaryItem.of(key);
  }
}
