package dev.evenkeel.frontend.api.item;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.ExpressionKind;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.expression.Expressions;
import dev.evenkeel.data.expression.KeyAttributes;
import dev.evenkeel.data.expression.Update;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.Member;
import dev.evenkeel.frontend.api.wire.Members;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parameters that specify a write's condition, as an expression or in legacy form.
public record ConditionParameters(Expressions expressions, Members in, Keys keys) {

  /// The input members that hold the condition parameters.
  ///
  /// @param expected the legacy `Expected` member, or null if the operation has none
  /// @param operator the legacy `ConditionalOperator` member, or null if the operation has none
  record Keys(
      Member<String> expression,
      @Nullable Member<SequencedMap<String, Members>> expected,
      @Nullable Member<String> operator,
      Member<SequencedMap<String, String>> names,
      Member<BinaryItem> values) {}

  /// An update's condition and changes.
  record WithUpdate(@Nullable Condition condition, Update update) {}

  /// Checks that the parameters can be combined. Call before any other validation.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if they conflict
  void checkCombination() {
    addCommon(new MixedParameters())
        .expression(ExpressionKind.CONDITION, in, keys.expression)
        .check();
  }

  /// Checks that an update's parameters can be combined.
  ///
  /// @param updateExpression the `UpdateExpression` member
  /// @param attributeUpdates the legacy `AttributeUpdates` member, or null if the operation has
  ///   none
  void checkCombination(
      Member<String> updateExpression,
      @Nullable Member<SequencedMap<String, Members>> attributeUpdates) {
    addCommon(new MixedParameters().legacy(in, attributeUpdates))
        .expression(ExpressionKind.UPDATE, in, updateExpression)
        .expression(ExpressionKind.CONDITION, in, keys.expression)
        .check();
  }

  private MixedParameters addCommon(MixedParameters mixed) {
    return mixed
        .legacy(in, keys.expected)
        .legacy(in, keys.operator)
        .names(in, keys.names)
        .values(in, keys.values);
  }

  /// @return null if there is no condition
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if the condition is invalid
  @Nullable Condition condition() {
    @Nullable Condition legacy = legacy();
    ExpressionScope scope = scope();
    @Nullable Condition condition = condition(legacy, scope);
    // Without an expression, transactions ignore placeholders. Other writes have rejected them.
    if (in.has(keys.expression)) {
      scope.checkAllUsed();
    }
    return condition;
  }

  /// @param updateExpression the `UpdateExpression` member
  /// @param attributeUpdates the legacy `AttributeUpdates` member, or null if the operation has
  ///   none
  WithUpdate withUpdate(
      Member<String> updateExpression,
      @Nullable Member<SequencedMap<String, Members>> attributeUpdates) {
    Update legacyUpdate =
        LegacyMembers.update(attributeUpdates == null ? null : in.get(attributeUpdates));
    @Nullable Condition legacy = legacy();
    ExpressionScope scope = scope();
    @Nullable String text = in.get(updateExpression);
    Update update = text == null ? legacyUpdate : expressions.update(text, scope);
    @Nullable Condition condition = condition(legacy, scope);
    scope.checkAllUsed();
    return new WithUpdate(condition, update);
  }

  /// Returns the attributes that an update changes or that its condition tests. As in AWS, this
  /// omits the attributes that the update only reads.
  Collection<String> attributes(
      Member<String> updateExpression,
      @Nullable Member<SequencedMap<String, Members>> attributeUpdates) {
    WithUpdate parsed = withUpdate(updateExpression, attributeUpdates);
    Set<String> names = new LinkedHashSet<>(parsed.update.topLevelNames());
    if (parsed.condition != null) {
      names.addAll(parsed.condition.attributes());
    }
    return names;
  }

  /// Validates a condition against the table's keys and returns it for the replica to evaluate.
  ///
  /// @throws dev.evenkeel.data.model.ApiException a ValidationException if it uses a nested path
  ///   under a key attribute
  public static @Nullable Condition on(@Nullable Condition condition, TableSchema table) {
    if (condition != null) {
      KeyAttributes.requireScalars(condition, table.keys(), table.indexKeys());
    }
    return condition;
  }

  private @Nullable Condition legacy() {
    return LegacyMembers.expected(
        keys.expected == null ? null : in.get(keys.expected),
        keys.operator == null ? null : in.get(keys.operator));
  }

  private ExpressionScope scope() {
    return Scopes.of(in, keys.names, keys.values);
  }

  private @Nullable Condition condition(@Nullable Condition legacy, ExpressionScope scope) {
    @Nullable String text = in.get(keys.expression);
    return text == null ? legacy : expressions.condition(text, scope);
  }
}
