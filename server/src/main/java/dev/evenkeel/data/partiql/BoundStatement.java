package dev.evenkeel.data.partiql;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Function;
import dev.evenkeel.data.expression.Operand;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A statement that is bound to its parameters but not yet resolved against the table's key schema.
public sealed interface BoundStatement {
  /// Returns the table name as written in the statement.
  String table();

  /// @param parameters the request's parameters; as on AWS, spare ones are ignored
  /// @throws ApiException a ValidationException if the statement is malformed or invalid
  static BoundStatement of(String text, List<AttributeValue> parameters) {
    StatementParser.Parsed parsed = StatementParser.parse(text);
    if (parsed.parameters() > parameters.size()) {
      throw ApiException.validation("Number of parameters in request and statement don't match.");
    }
    try {
      return new Binding(new Values(parameters)).bind(parsed.statement());
    } catch (ApiException problem) {
      // AWS has a shorter text for a parameter that is just one level too deep.
      throw parameters.stream().anyMatch(ExpressionScope::isTooDeep)
          ? ApiException.validation("Nesting Levels have exceeded supported limits")
          : problem;
    }
  }

  /// @param index null for the table itself
  /// @param where null to select all items
  final class Select implements BoundStatement {
    private final String table;
    private final @Nullable String index;
    private final Columns columns;
    private final @Nullable Condition where;
    private final List<Statement.Ordering> orderBy;

    Select(Statement.Select written, @Nullable Condition where) {
      this.table = written.table();
      this.index = written.index();
      this.columns = Columns.of(written.columns());
      this.where = where;
      this.orderBy = written.orderBy();
    }

    @Override
    public String table() {
      return table;
    }

    /// Returns the index name, or null if the statement reads the table.
    public @Nullable String index() {
      return index;
    }

    public Columns columns() {
      return columns;
    }

    /// Plans the read.
    ///
    /// @param keys the key schema of the table or index being read
    /// @throws ApiException a ValidationException if the statement does not match the key schema
    public ReadPlan plan(KeySchema keys) {
      columns.check();
      return ReadPlanner.plan(where, orderBy, keys, index == null);
    }

    /// Whether the WHERE clause consists of branches that OR joins.
    public boolean hasBranches() {
      return where instanceof Condition.Or;
    }

    /// Returns the attributes referenced in the WHERE clause, in order.
    public Set<String> filtered() {
      return where == null ? Set.of() : where.attributes();
    }
  }

  /// Puts an item if its key does not exist yet.
  record Insert(String table, BinaryItem item) implements BoundStatement {
    /// @throws ApiException a ValidationException if a key attribute is missing, empty or of the
    ///   wrong type
    public void checkKey(KeySchema keys) {
      checkKeyTypes(item, keys);
      for (KeySchema.KeyAttribute key : keys.attributes()) {
        @Nullable AttributeValue value = item.get(key.name());
        if (value != null && KeySchema.KeyAttribute.bytes(value) == 0) {
          throw ApiException.validation(
              "One or more key attribute values are not valid: The AttributeValue for a key attribute cannot contain an empty "
                  + (key.type() == AttributeValue.Type.B ? "binary" : "string")
                  + " value.");
        }
      }
    }

    public Condition condition(KeySchema keys) {
      return existence(Function.ATTRIBUTE_NOT_EXISTS, keys);
    }
  }

  /// Updates an existing item.
  record Modify(
      String table, Update update, @Nullable Condition where, @Nullable Returning returning)
      implements BoundStatement {
    /// @throws ApiException a ValidationException if the WHERE clause does not specify the full key
    public Keyed on(KeySchema keys) {
      Keyed keyed = keyed(where, keys);
      List<Condition> terms = new ArrayList<>();
      terms.add(existence(Function.ATTRIBUTE_EXISTS, keys));
      terms.addAll(KeyTerms.all(keyed.condition));
      return new Keyed(keyed.key, KeyTerms.and(terms));
    }
  }

  /// Deletes an item. Deleting a missing item succeeds regardless of the condition.
  record Delete(String table, @Nullable Condition where, @Nullable Returning returning)
      implements BoundStatement {
    /// @throws ApiException a ValidationException if the WHERE clause does not specify the full key
    public Keyed on(KeySchema keys) {
      Keyed keyed = keyed(where, keys);
      return keyed.condition == null
          ? keyed
          : new Keyed(
              keyed.key,
              new Condition.Or(
                  List.of(existence(Function.ATTRIBUTE_NOT_EXISTS, keys), keyed.condition)));
    }
  }

  /// An EXISTS check in a transaction. It must have a condition in addition to the key.
  record Check(String table, @Nullable Condition where) implements BoundStatement {
    /// @throws ApiException a ValidationException unless the WHERE clause has the full key and an
    ///   additional condition
    public Keyed on(KeySchema keys) {
      Keyed keyed = keyed(where, keys);
      if (keyed.condition == null) {
        throw ApiException.validation(
            "EXISTS() must contain a single item read with additional condition");
      }
      return keyed;
    }
  }

  /// The part of the item that a write returns.
  enum Returning {
    ALL_OLD,
    ALL_NEW,
    MODIFIED_OLD,
    MODIFIED_NEW
  }

  /// The target item of a write.
  ///
  /// @param key the key attributes, whose types have not been validated yet
  /// @param condition the bound condition that the item must satisfy, or null
  record Keyed(BinaryItem key, @Nullable Condition condition) {
    /// @throws ApiException a ValidationException if a key attribute has the wrong type
    public void checkTypes(KeySchema keys) {
      checkKeyTypes(key, keys);
    }
  }

  private static void checkKeyTypes(BinaryItem item, KeySchema keys) {
    keys.attributes().forEach(key -> StatementErrors.checkKeyType(key, item.type(key.name())));
  }

  private static Keyed keyed(@Nullable Condition where, KeySchema keys) {
    Map<String, AttributeValue> found = new LinkedHashMap<>();
    List<Condition> rest = new ArrayList<>();
    for (Condition term : KeyTerms.all(where)) {
      if (!addKey(term, keys, found)) {
        rest.add(term);
      }
    }
    if (found.size() != keys.size()) {
      throw ApiException.validation(StatementErrors.KEYS);
    }
    return new Keyed(BinaryItem.of(found), KeyTerms.and(rest));
  }

  /// Records the term if it is an equality on a key attribute. Returns whether it is one.
  ///
  /// @throws ApiException a ValidationException if the attribute already has another value
  private static boolean addKey(Condition term, KeySchema keys, Map<String, AttributeValue> found) {
    for (KeySchema.KeyAttribute key : keys.attributes()) {
      @Nullable AttributeValue value = KeyTerms.equality(term, key.name());
      if (value != null) {
        if (!found.computeIfAbsent(key.name(), _ -> value).equals(value)) {
          throw ApiException.validation(
              "Multiple conditions on same key "
                  + key.name()
                  + ". Only single item Update/Insert/Delete are supported");
        }
        return true;
      }
    }
    return false;
  }

  private static Condition existence(Function function, KeySchema keys) {
    return new Condition.Predicate(
        new Operand.Call(function, List.of(Path.of(keys.partition().name()))));
  }
}
