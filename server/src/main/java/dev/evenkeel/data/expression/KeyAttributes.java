package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Enforces the restrictions on key attributes in expressions, which depend on the table
/// definition. Every method throws a ValidationException with AWS's message if a restriction is
/// violated.
public final class KeyAttributes {
  private KeyAttributes() {}

  /// Rejects key attributes in a Query's FilterExpression. They belong in the key condition.
  public static void rejectInFilter(Condition filter, KeySchema keys) {
    reject("Filter Expression", filter, keys);
  }

  /// Rejects key attributes in a QueryFilter.
  public static void rejectInQueryFilter(Condition filter, KeySchema keys) {
    reject("QueryFilter", filter, keys);
  }

  /// AWS accepts a negated sort key in an `OR` only if each branch has its own partition key.
  ///
  /// @param filter the terms of a PartiQL `WHERE` clause that remain beside its key conditions
  public static void rejectNegatedInBranch(Condition filter, KeySchema keys) {
    KeySchema.@Nullable KeyAttribute sort = keys.sort();
    if (sort != null && negatesInBranch(filter, sort.name(), false)) {
      throw inFilter("Filter Expression", sort.name());
    }
  }

  private static boolean negatesInBranch(Condition condition, String key, boolean isInBranch) {
    return switch (condition) {
      case Condition.And(var terms) ->
          terms.stream().anyMatch(term -> negatesInBranch(term, key, isInBranch));
      case Condition.Or(var terms) ->
          terms.stream().anyMatch(term -> negatesInBranch(term, key, true));
      case Condition.Not(var inner) -> isInBranch && inner.attributes().contains(key);
      default -> false;
    };
  }

  /// Rejects nested paths that start at a key attribute.
  public static void requireScalars(Condition condition, KeySchema keys, List<KeySchema> indexes) {
    requireScalars(Attributes.paths(condition), keys, indexes);
  }

  public static void requireScalars(
      Projection projection, KeySchema keys, List<KeySchema> indexes) {
    requireScalars(projection.paths(), keys, indexes);
  }

  public static void requireScalars(Update update, KeySchema keys, List<KeySchema> indexes) {
    requireScalars(update.nestedPaths(), keys, indexes);
  }

  private static void requireScalars(List<Path> paths, KeySchema keys, List<KeySchema> indexes) {
    for (Path path : paths) {
      if (path.isNested()) {
        requireScalar(path, "Key", keys);
        indexes.forEach(index -> requireScalar(path, "IndexKey", index));
      }
    }
  }

  private static void requireScalar(Path path, String which, KeySchema keys) {
    if (keys.contains(path.head())) {
      throw ApiException.validation(
          "Key attributes must be scalars; list random access '[]' and map lookup '.' are not"
              + " allowed: "
              + which
              + ": "
              + path.head());
    }
  }

  /// Rejects a global index's key attributes in the filter of a query on that index.
  public static void rejectInFilter(Condition filter, GlobalIndex index, boolean legacy) {
    List<String> keys = index.keys().own().stream().map(KeySchema.KeyAttribute::name).toList();
    reject(legacy ? "QueryFilter" : "Filter Expression", filter, keys);
  }

  private static void reject(String parameter, Condition filter, KeySchema keys) {
    reject(
        parameter, filter, keys.attributes().stream().map(KeySchema.KeyAttribute::name).toList());
  }

  private static void reject(String parameter, Condition filter, List<String> keys) {
    for (String name : Attributes.of(filter)) {
      if (keys.contains(name)) {
        throw inFilter(parameter, name);
      }
    }
  }

  private static ApiException inFilter(String parameter, String key) {
    return ApiException.validation(
        parameter + " can only contain non-primary key attributes: Primary key attribute: " + key);
  }
}
