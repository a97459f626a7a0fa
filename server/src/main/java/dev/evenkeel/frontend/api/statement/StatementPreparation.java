package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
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
    if (statement instanceof BoundStatement.Insert(String _, BinaryItem item)) {
      ItemWrites.checkSize(item);
    }
    String tableName = statement.table();
    Table entry = tableEntry(tableName);
    TableSchema table = entry.schema();
    KeySchema keys = table.keys();
    return switch (statement) {
      case BoundStatement.Select select -> select(entry, select, consistent);
      case BoundStatement.Insert insert ->
          new PreparedStatement.Write(
              tableName,
              ItemWrites.put(entry, insert.item(), insert.condition(keys)),
              true,
              WriteResponse.Attributes.NONE);
      case BoundStatement.Modify modify -> {
        BoundStatement.Keyed keyed = modify.on(keys);
        yield new PreparedStatement.Write(
            tableName,
            ItemWrites.update(table, keyed.key(), modify.update(), keyed.condition()),
            false,
            returned(modify));
      }
      case BoundStatement.Delete delete -> {
        BoundStatement.Keyed keyed = delete.on(keys);
        yield new PreparedStatement.Write(
            tableName,
            ItemWrites.delete(table, keyed.key(), keyed.condition()),
            false,
            delete.returning() == null
                ? WriteResponse.Attributes.NONE
                : WriteResponse.Attributes.ALL_OLD);
      }
      case BoundStatement.Check _ ->
          throw ApiException.validation(
              "EXISTS can only be used in ExecuteTransaction write requests.");
    };
  }

  /// Counts the request for the statement's table.
  void count(Caller caller, BoundStatement statement) {
    service.count(caller, statement.table(), !(statement instanceof BoundStatement.Select));
  }

  Table tableEntry(String tableName) {
    if (!tableName.startsWith("arn:") && !Shape.isTableName(tableName)) {
      throw ApiException.validation(
          "A table name must have 3 to 255 letters, digits, '-', '_' or '.': " + tableName);
    }
    return service.tableEntry(tableName);
  }

  /// @throws ApiException in the same cases as [#prepare]
  ItemWrite check(BoundStatement.Check check) {
    TableSchema table = tableEntry(check.table()).schema();
    BoundStatement.Keyed keyed = check.on(table.keys());
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), keyed.key());
    return new ItemWrite(
        table, key.partition(), key.sort(), keyed.condition(), ItemWrite.Change.Check.INSTANCE);
  }

  private static WriteResponse.Attributes returned(BoundStatement.Modify modify) {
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
            entry, select.index(), false, "SELECT is not supported on this index type");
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

  private static void requireProjected(
      BoundStatement.Select select, ReadPlan plan, SearchRange range) {
    if (plan instanceof ReadPlan.Ranges && select.index() != null) {
      range.requireFilterProjected(select.index(), select.filtered());
    }
  }

  private ReadPlan plan(BoundStatement.Select select, KeySchema keys) {
    ReadPlan plan = select.plan(keys);
    if (plan instanceof ReadPlan.Ranges keyed) {
      for (ReadPlan.KeyRange range : keyed.ranges()) {
        if (range.filter() != null) {
          service.imitation().checkKeyedFilter(range.filter(), keys);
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
