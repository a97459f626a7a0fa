package dev.evenkeel.frontend.api.schema;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.DerivedState;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableCapacity;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.frontend.api.schema.GlobalIndexShape.Updates;
import dev.evenkeel.frontend.api.schema.TableShapes.KeyElement;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Validates and applies the global index changes of one UpdateTable request, using AWS's error
/// messages. A request can create or delete at most one index, and change the capacity of any
/// number.
public final class GlobalIndexUpdates {
  private static final String INVALID = "One or more parameter values were invalid: ";

  private final Map<String, GlobalIndexShape.IndexSpec> updated = new LinkedHashMap<>();
  private final List<String> deleted = new ArrayList<>();
  private final List<GlobalIndexShape.IndexSpec> created = new ArrayList<>();
  private final KeyRules definitions;

  /// @param updates the request's GlobalSecondaryIndexUpdates
  /// @param definitions the request's AttributeDefinitions, or null; must include every key of a
  ///   new index, even those that the table already defines
  public GlobalIndexUpdates(List<Members> updates, @Nullable List<Members> definitions) {
    Set<String> names = new HashSet<>();
    for (Members update : updates) {
      String name = add(update);
      if (!names.add(name)) {
        throw ApiException.validation(
            INVALID
                + "Only one global secondary index update per index is allowed simultaneously."
                + " Index: "
                + name);
      }
    }
    created.forEach(index -> checkDefined(index, definitions));
    if (created.size() + deleted.size() > 1) {
      throw oneAtATime();
    }
    // The definitions are unused, and therefore not validated, unless an index is created.
    this.definitions =
        new KeyRules(definitions == null || created.isEmpty() ? List.of() : definitions);
  }

  private static void checkDefined(
      GlobalIndexShape.IndexSpec index, @Nullable List<Members> definitions) {
    if (definitions == null) {
      throw ApiException.validation(
          INVALID + "AttributeDefinitions is not specified for index: " + index.name());
    }
    KeyRules rules = new KeyRules(definitions);
    rules.checkEnoughDefinitions(index.keys());
    rules.checkDefined(index.keys());
  }

  private String add(Members update) {
    int actions =
        (update.has(Updates.UPDATED) ? 1 : 0)
            + (update.has(Updates.CREATED) ? 1 : 0)
            + (update.has(Updates.DELETE) ? 1 : 0);
    if (actions == 0) {
      throw ApiException.validation(
          INVALID
              + "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create,"
              + " GlobalSecondaryIndexUpdate.Delete must not be null");
    }
    if (actions > 1) {
      throw ApiException.validation(
          INVALID
              + "Only one global secondary index action is allowed per GlobalSecondaryIndexUpdate"
              + " object");
    }
    if (update.has(Updates.DELETE)) {
      String name = update.need(Updates.DELETE).need(Updates.DELETED);
      deleted.add(name);
      return name;
    }
    if (update.has(Updates.CREATED)) {
      GlobalIndexShape.IndexSpec given = Updates.CREATE.read(update.need(Updates.CREATED));
      created.add(given);
      return given.name();
    }
    GlobalIndexShape.IndexSpec given = Updates.UPDATE.read(update.need(Updates.UPDATED));
    if (given.warm() != null && given.capacity(null).warm() == null) {
      throw ApiException.validation(
          INVALID
              + "WarmThroughput must have at least one of ReadUnitsPerSecond or WriteUnitsPerSecond"
              + " specified for index: "
              + given.name());
    }
    updated.put(given.name(), given);
    return given.name();
  }

  public boolean isEmpty() {
    return updated.isEmpty() && deleted.isEmpty() && created.isEmpty();
  }

  public boolean creates() {
    return !created.isEmpty();
  }

  /// Returns the units per second requested for a new index.
  public TableCapacity.Warm requestedForNewIndex() {
    return created.isEmpty()
        ? TableCapacity.Warm.ON_DEMAND
        : created.getFirst().capacity(null).requested();
  }

  /// The ID and partition count allocated for a new index.
  public record Allocation(long id, int partitions) {}

  /// Returns the index to delete, or null if there is none or the request changes more.
  public @Nullable String onlyDeleted() {
    return deleted.isEmpty() || !updated.isEmpty() ? null : deleted.getFirst();
  }

  public boolean changesCapacity() {
    return !updated.isEmpty();
  }

  /// Whether the table has another set of indexes afterwards.
  public boolean createsOrDeletes() {
    return !created.isEmpty() || !deleted.isEmpty();
  }

  /// Checks that no other index is being created or deleted. Runs before the table's own state is
  /// checked.
  ///
  /// @throws ApiException a LimitExceededException if one is, or a ResourceInUseException if the
  ///   request creates that index again
  public void checkOneAtATime(Table table) {
    for (GlobalIndexShape.IndexSpec given : created) {
      @Nullable TableIndex index = table.derivedState().index(given.name());
      if (table.servesClients() && index != null && index.status() == TableIndex.Status.CREATING) {
        throw ApiException.of(
            ApiException.Kind.RESOURCE_IN_USE,
            "Attempt to change a resource which is still in use: Index is being created.  Table: "
                + table.name()
                + " Index: "
                + index.name());
      }
    }
    if (createsOrDeletes()) {
      checkOneAtATime(table, deleted);
    }
  }

  static void checkOneAtATime(Table table, List<String> deleted) {
    for (TableIndex index : table.derivedState().globalIndexes()) {
      boolean changes =
          index.status() == TableIndex.Status.CREATING
              || index.status() == TableIndex.Status.DELETING;
      boolean isCancelled =
          index.status() == TableIndex.Status.CREATING && deleted.contains(index.name());
      if (changes && !isCancelled && table.servesClients()) {
        throw oneAtATime();
      }
    }
  }

  /// @param capacity the table's capacity after this request
  /// @param allocation the allocation for a new index
  public Table applied(Table table, TableCapacity capacity, Allocation allocation) {
    Table next = table;
    for (String name : deleted) {
      requireIndex(table, name, "delete");
      next = next.withDerivedState(derivation -> derivation.deleting(name));
    }
    for (GlobalIndexShape.IndexSpec given : created) {
      next = with(given, next, capacity, allocation);
    }
    updated.keySet().forEach(name -> requireIndex(table, name, "update"));
    GlobalIndexRules rules = rules(next.definitions(), table, capacity);
    return next.withDerivedState(
        derivation -> derivation.mapIndexes(index -> changed(index, rules, capacity)));
  }

  private TableIndex changed(TableIndex index, GlobalIndexRules rules, TableCapacity table) {
    GlobalIndexShape.@Nullable IndexSpec given = updated.get(index.name());
    boolean switched = index.capacity().mode() != table.mode();
    return index.status() != TableIndex.Status.DELETING
            && !index.isVector()
            && (given != null || switched)
        ? index.pending(rules.changed(index, given))
        : index;
  }

  private Table with(
      GlobalIndexShape.IndexSpec given,
      Table table,
      TableCapacity capacity,
      Allocation allocation) {
    DerivedState derivation = table.derivedState();
    checkNew(table, given.name());
    if (derivation.secondaryIndexes().size() >= Limits.GLOBAL_INDEXES_MAX) {
      throw ApiException.of(
          ApiException.Kind.LIMIT_EXCEEDED,
          "Subscriber limit exceeded: Number of global secondary indexes exceeds per-table limit of"
              + " "
              + Limits.GLOBAL_INDEXES_MAX);
    }
    List<KeyAttribute> defined = defined(table, given);
    TableIndex index = rules(defined, table, capacity).added(given);
    List<TableIndex> all = new ArrayList<>(derivation.globalIndexes());
    all.add(index);
    ProjectionRules.checkProjected(table.schema().localIndexes(), all);
    TableIndex numbered = GlobalIndexRules.numbered(index, allocation.id, allocation.partitions);
    return table
        .withDefinitions(defined)
        .withDerivedState(before -> before.plus(numbered))
        .withOnlyUsedDefinitions();
  }

  private static GlobalIndexRules rules(
      List<KeyAttribute> defined, Table table, TableCapacity capacity) {
    return new GlobalIndexRules(KeyRules.of(defined), table.schema().keys(), capacity.mode());
  }

  /// Returns the table's attribute definitions, followed by those that the request adds. A
  /// conflicting type is ignored unless the attribute is a key of the new index.
  private List<KeyAttribute> defined(Table table, GlobalIndexShape.IndexSpec index) {
    Map<String, KeyAttribute> before = byName(table.definitions());
    List<KeyAttribute> given = definitions.definitions();
    List<Members> keys = index.keys();
    boolean redefined =
        given.stream()
            .filter(each ->
                keys.stream().anyMatch(key -> key.need(KeyElement.NAME).equals(each.name())))
            .anyMatch(each -> !before.getOrDefault(each.name(), each).equals(each));
    if (redefined) {
      throw ApiException.validation(
          INVALID
              + "Attributes cannot be redefined. Please check that your attribute has the same"
              + " type as previously defined. Existing schema: "
              + schema(keys, before, byName(given))
              + " New schema: "
              + schema(keys, byName(given), before));
    }
    Map<String, KeyAttribute> all = new LinkedHashMap<>(before);
    given.forEach(each -> all.putIfAbsent(each.name(), each));
    return List.copyOf(all.values());
  }

  private static Map<String, KeyAttribute> byName(List<KeyAttribute> definitions) {
    Map<String, KeyAttribute> byName = new LinkedHashMap<>();
    definitions.forEach(each -> byName.put(each.name(), each));
    return byName;
  }

  /// Formats keys and their types as in AWS's error messages.
  private static String schema(
      List<Members> keys, Map<String, KeyAttribute> types, Map<String, KeyAttribute> otherTypes) {
    List<String> elements = new ArrayList<>();
    for (Members key : keys) {
      String name = key.need(KeyElement.NAME);
      KeyAttribute known = types.getOrDefault(name, otherTypes.get(name));
      if (known != null) {
        elements.add(
            "SchemaElement: key{"
                + name
                + ":"
                + known.type()
                + ":"
                + key.need(KeyElement.TYPE)
                + "}");
      }
    }
    return "Schema:" + elements;
  }

  static void checkNew(Table table, String index) {
    if (table.derivedState().index(index) != null || isLocal(table, index)) {
      throw ApiException.validation("Attempting to create an index which already exists");
    }
  }

  private static boolean isLocal(Table table, String index) {
    return table.schema().localIndexes().stream().anyMatch(each -> each.name().equals(index));
  }

  /// @param action the action that requires the index, for the error message
  private static void requireIndex(Table table, String index, String action) {
    TableIndex known = table.derivedState().index(index);
    if (isLocal(table, index) || (known != null && known.isVector())) {
      throw ApiException.validation(
          "Cannot " + action + " an index that is not a GlobalSecondaryIndex: " + index);
    }
    if (known == null || known.status() == TableIndex.Status.DELETING) {
      throw notFound(table, index);
    }
  }

  static ApiException notFound(Table table, String index) {
    return ApiException.of(
        ApiException.Kind.RESOURCE_NOT_FOUND,
        "Requested resource not found: Index " + index + " for table " + table.name());
  }

  static ApiException oneAtATime() {
    return ApiException.of(
        ApiException.Kind.LIMIT_EXCEEDED,
        "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously"
            + " per table");
  }
}
