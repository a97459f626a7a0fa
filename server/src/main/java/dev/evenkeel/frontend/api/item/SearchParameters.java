package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionKind;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.IndexCondition;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.expression.KeyCondition;
import dev.evenkeel.data.expression.KeyExpression;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The key condition, filter and projection of a Query or Scan, as expressions or in legacy form.
final class SearchParameters {
  private final boolean legacyFilter;
  private final String projectionName;
  private final @Nullable KeyExpression keys;
  private final @Nullable Condition filter;
  private final @Nullable Projection projection;

  /// The input members that hold the search parameters.
  ///
  /// @param legacyKeys null for Scan
  /// @param keyExpression null for Scan
  record Keys(
      Member<SequencedMap<String, Members>> legacyFilter,
      Member<String> filterExpression,
      @Nullable Member<SequencedMap<String, Members>> legacyKeys,
      @Nullable Member<String> keyExpression,
      Member<List<String>> attributesToGet,
      Member<String> projectionExpression,
      Member<String> conditionalOperator,
      Member<BinaryItem> startKey,
      Member<SequencedMap<String, String>> names,
      Member<BinaryItem> values) {

    /// Adds the projection, the filter and the start key to the description of a read.
    ItemAccess describe(
        ItemAccess access, Expressions expressions, Members in, @Nullable String select) {
      Supplier<SearchParameters> parsed = () -> new SearchParameters(expressions, in, this);
      boolean projects = in.has(projectionExpression) || in.has(attributesToGet);
      return access
          .read(select, projects ? () -> parsed.get().projection : null)
          .condition(() -> parsed.get().filter)
          .attributes(_ -> in.has(startKey) ? in.need(startKey).toMap().keySet() : Set.of());
    }

    private void checkCombination(Members in) {
      new MixedParameters()
          .legacy(in, attributesToGet)
          .legacy(in, legacyFilter)
          .legacy(in, conditionalOperator)
          .legacy(in, legacyKeys)
          .expression(ExpressionKind.PROJECTION, in, projectionExpression)
          .expression(ExpressionKind.FILTER, in, filterExpression)
          .expression(ExpressionKind.KEY_CONDITION, in, keyExpression)
          .names(in, names)
          .values(in, values)
          .check();
    }
  }

  /// Performs all validation that does not need the table, in the same order as AWS.
  ///
  /// @throws ApiException a ValidationException if the parameters are malformed or conflict
  SearchParameters(Expressions expressions, Members in, Keys members) {
    members.checkCombination(in);
    @Nullable Condition legacy =
        LegacyMembers.filter(in.get(members.legacyFilter), in.get(members.conditionalOperator));
    in.requireValid(members.startKey);
    @Nullable Projection attributes = ProjectionParameters.legacy(in.get(members.attributesToGet));
    @Nullable KeyExpression legacyKeys = LegacyMembers.keyConditions(get(in, members.legacyKeys));
    ExpressionScope scope = Scopes.of(in, members.names, members.values);
    @Nullable String keyText = get(in, members.keyExpression);
    @Nullable String filterText = in.get(members.filterExpression);
    @Nullable String projectionText = in.get(members.projectionExpression);
    Expressions.rejectEmpty(ExpressionKind.FILTER, filterText);
    Expressions.rejectEmpty(ExpressionKind.PROJECTION, projectionText);
    this.legacyFilter = filterText == null;
    this.projectionName =
        (in.has(members.attributesToGet) ? members.attributesToGet : members.projectionExpression)
            .name();
    this.keys = keyText == null ? legacyKeys : expressions.keyCondition(keyText, scope);
    this.filter = filterText == null ? legacy : expressions.filter(filterText, scope);
    this.projection =
        projectionText == null ? attributes : expressions.projection(projectionText, scope);
    scope.checkAllUsed();
  }

  private static <T> @Nullable T get(Members in, @Nullable Member<T> member) {
    return member == null ? null : in.get(member);
  }

  /// @throws ApiException a ValidationException if there is no key condition
  void requireKeys() {
    if (keys == null) {
      throw ApiException.validation(
          "Either the KeyConditions or KeyConditionExpression parameter must be specified in the"
              + " request.");
    }
  }

  /// Resolves the key condition against a key schema. Call after [#requireKeys].
  ///
  /// @throws ApiException a ValidationException if the condition does not match the schema
  KeyCondition keyCondition(KeySchema schema) {
    return Objects.requireNonNull(keys, "call requireKeys first").on(schema);
  }

  /// Resolves the key condition against a global index.
  IndexCondition keyCondition(GlobalIndex index) {
    return Objects.requireNonNull(keys, "call requireKeys first").on(index);
  }

  /// Rejects a Query filter that refers to the index's key attributes.
  void rejectKeysInFilter(GlobalIndex index) {
    if (filter != null) {
      KeyAttributes.rejectInFilter(filter, index, legacyFilter);
    }
  }

  /// Checks that neither the filter nor the projection uses a nested path under a key attribute.
  ///
  /// @throws ApiException a ValidationException if either does
  void requireScalars(TableSchema table) {
    if (filter != null) {
      KeyAttributes.requireScalars(filter, table.keys(), table.indexKeys());
    }
    ProjectionParameters.check(projection, table);
  }

  /// Rejects a Query filter that refers to key attributes.
  void rejectKeysInFilter(KeySchema schema) {
    if (filter == null) {
      return;
    }
    if (legacyFilter) {
      KeyAttributes.rejectInQueryFilter(filter, schema);
    } else {
      KeyAttributes.rejectInFilter(filter, schema);
    }
  }

  /// Returns the filter, or null if there is none.
  @Nullable Condition filter() {
    return filter;
  }

  /// @param indexed whether the request names an index
  /// @throws ApiException a ValidationException if Select conflicts with the projection
  Selection selection(@Nullable String select, boolean indexed) {
    try {
      return Selection.of(select, projection, projectionName, indexed);
    } catch (ApiException error) {
      throw error.counted();
    }
  }
}
