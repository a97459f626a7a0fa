package dev.evenkeel.api.statement;

import dev.evenkeel.api.item.GlobalRange;
import dev.evenkeel.api.item.ItemKeys;
import dev.evenkeel.api.item.ItemService;
import dev.evenkeel.api.item.ItemWrites;
import dev.evenkeel.api.item.QueryRange;
import dev.evenkeel.api.item.WriteAnswer;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.KeySchema;
import dev.evenkeel.model.LocalIndex;
import dev.evenkeel.model.Table;
import dev.evenkeel.model.TableSchema;
import dev.evenkeel.partiql.BoundStatement;
import dev.evenkeel.partiql.BoundStatement.Returning;
import dev.evenkeel.partiql.ReadPlan;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Resolves a statement against its table and translates it into a native request.
final class StatementPreparation {
  private final ItemService service;

  StatementPreparation(ItemService service) {
    this.service = service;
  }

  /// @param consistent the request's ConsistentRead
  /// @throws ApiException a ResourceNotFoundException if the table does not exist, or a
  ///     ValidationException if the statement is invalid for the table
  PreparedStatement prepare(BoundStatement statement, boolean consistent) {
    if (statement instanceof BoundStatement.Insert(String _, BinaryItem item)) {
      ItemWrites.checkSize(item);
    }
    String tableName = statement.table();
    Table known = known(tableName);
    TableSchema table = known.schema();
    KeySchema keys = table.keys();
    return switch (statement) {
      case BoundStatement.Select select -> select(known, select, consistent);
      case BoundStatement.Insert insert ->
          new PreparedStatement.Write(
              tableName,
              ItemWrites.put(known, insert.item(), insert.condition(keys)),
              true,
              WriteAnswer.Attributes.NONE);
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
                ? WriteAnswer.Attributes.NONE
                : WriteAnswer.Attributes.ALL_OLD);
      }
      case BoundStatement.Check _ ->
          throw ApiException.validation(
              "EXISTS can only be used in ExecuteTransaction write requests.");
    };
  }

  private Table known(String tableName) {
    if (!tableName.startsWith("arn:") && !Shape.isTableName(tableName)) {
      throw ApiException.validation(
          "A table name must have 3 to 255 letters, digits, '-', '_' or '.': " + tableName);
    }
    return service.known(tableName);
  }

  /// @throws ApiException in the same cases as [#prepare]
  ItemWrite check(BoundStatement.Check check) {
    TableSchema table = known(check.table()).schema();
    BoundStatement.Keyed keyed = check.on(table.keys());
    ItemKeys.Key key = ItemKeys.ofKey(table.keys(), keyed.key());
    return new ItemWrite(
        table, key.partition(), key.sort(), keyed.condition(), ItemWrite.Change.Check.INSTANCE);
  }

  private static WriteAnswer.Attributes returned(BoundStatement.Modify modify) {
    @Nullable Returning returning = modify.returning();
    return switch (returning) {
      case null -> WriteAnswer.Attributes.NONE;
      case ALL_OLD -> WriteAnswer.Attributes.ALL_OLD;
      case ALL_NEW -> WriteAnswer.Attributes.ALL_NEW;
      case MODIFIED_OLD -> WriteAnswer.Attributes.updatedOld(modify.update());
      case MODIFIED_NEW -> WriteAnswer.Attributes.updatedNew(modify.update());
    };
  }

  private PreparedStatement select(Table known, BoundStatement.Select select, boolean consistent) {
    TableSchema table = known.schema();
    GlobalIndex global = service.globalIndex(known, select.index(), false);
    if (global != null) {
      if (consistent) {
        throw ApiException.validation(
            "Strongly consistent read is not supported on Global Secondary Indexes");
      }
      ReadPlan plan = plan(select, global);
      if (global.projection() != LocalIndex.Projection.ALL) {
        Set<String> held = new HashSet<>(global.nonKeyAttributes());
        global.keys().own().forEach(key -> held.add(key.name()));
        requireHeld(select, plan, table, held);
      }
      return new PreparedStatement.Search(
          select.table(), table, new GlobalRange(global), plan, select.columns());
    }
    @Nullable LocalIndex local = index(table, select.index());
    QueryRange range = new QueryRange(table, local);
    ReadPlan plan = select.plan(range.keys());
    if (local != null && local.projection() != LocalIndex.Projection.ALL) {
      Set<String> held = new HashSet<>(local.nonKeyAttributes());
      range.keys().attributes().forEach(key -> held.add(key.name()));
      requireHeld(select, plan, table, held);
    }
    if (plan instanceof ReadPlan.Item(AttributeValue partition, @Nullable AttributeValue sort)) {
      ItemKeys.Key key = ItemKeys.ofKey(table.keys(), key(table.keys(), partition, sort));
      return new PreparedStatement.ItemRead(select.table(), table, key, select.columns());
    }
    return new PreparedStatement.Search(select.table(), table, range, plan, select.columns());
  }

  /// Checks that a query by index key filters only on projected attributes. A full index scan has
  /// no such restriction.
  ///
  /// @param held the projected attributes other than the table's keys
  private static void requireHeld(
      BoundStatement.Select select, ReadPlan plan, TableSchema table, Set<String> held) {
    List<String> missing =
        select.filtered().stream()
            .filter(name -> !held.contains(name) && !table.keys().contains(name))
            .toList();
    if (plan instanceof ReadPlan.Ranges && !missing.isEmpty()) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Secondary index "
              + select.index()
              + " does not project one or more filter attributes: "
              + missing);
    }
  }

  private static ReadPlan plan(BoundStatement.Select select, GlobalIndex index) {
    List<KeySchema.KeyAttribute> partition = index.keys().partition();
    List<KeySchema.KeyAttribute> sort = index.keys().sort();
    if (partition.size() > 1 || sort.size() > 1) {
      throw ApiException.notSupported("A statement on an index with keys of several attributes");
    }
    return select.plan(
        new KeySchema(partition.getFirst(), sort.isEmpty() ? null : sort.getFirst()));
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
