package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.expression.ExpressionKind;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.expression.LegacyParameters;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The parameters that select which attributes a read returns.
record ProjectionParameters(Expressions expressions, Members in, Keys keys) {

  /// The input members that hold the projection parameters.
  ///
  /// @param attributesToGet the legacy `AttributesToGet` member, or null if the operation has none
  record Keys(
      Member<String> expression,
      @Nullable Member<List<String>> attributesToGet,
      Member<SequencedMap<String, String>> names) {}

  /// Checks that the parameters can be combined. Call before any other validation.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if they conflict
  void checkCombination() {
    new MixedParameters()
        .legacy(in, keys.attributesToGet)
        .expression(ExpressionKind.PROJECTION, in, keys.expression)
        .names(in, keys.names)
        .check();
  }

  /// @return null if the whole item is requested
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if the parameters are
  ///   malformed
  @Nullable Projection projection() {
    @Nullable String text = in.get(keys.expression);
    if (text == null) {
      return keys.attributesToGet == null ? null : legacy(in.get(keys.attributesToGet));
    }
    ExpressionScope scope = Scopes.of(in, keys.names, null);
    Projection projection = expressions.projection(text, scope);
    scope.checkAllUsed();
    return projection;
  }

  /// Adds the projection to the description of a read.
  ItemAccess describe(ItemAccess access) {
    boolean isGiven =
        in.has(keys.expression) || (keys.attributesToGet != null && in.has(keys.attributesToGet));
    return access.read(null, isGiven ? this::projection : null);
  }

  /// Validates the projection against the table's keys.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if it uses a nested path
  ///   under a key attribute
  static void check(@Nullable Projection projection, TableSchema table) {
    if (projection != null) {
      KeyAttributes.requireScalars(projection, table.keys(), table.indexKeys());
    }
  }

  static @Nullable Projection legacy(@Nullable List<String> attributesToGet) {
    return attributesToGet == null ? null : LegacyParameters.attributesToGet(attributesToGet);
  }
}
