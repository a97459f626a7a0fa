package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compiles the legacy parameters that predate expressions to the same trees as expressions. Every
/// method throws a ValidationException with AWS's message if the parameter is invalid.
///
/// Source: [Legacy conditional
/// parameters](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/LegacyConditionalParameters.html)
public final class LegacyParameters {
  /// How multiple conditions are combined.
  public enum ConditionalOperator {
    AND,
    OR
  }

  private LegacyParameters() {}

  /// Compiles Expected. `operator` is null if the request has no ConditionalOperator.
  public static Condition expected(
      Map<String, Expectation> expected, @Nullable ConditionalOperator operator) {
    checkCount(expected.size());
    SequencedMap<String, AttributeCondition> conditions = new LinkedHashMap<>();
    expected.forEach((name, expectation) -> conditions.put(name, expectation.on(name)));
    return filter(conditions, operator);
  }

  /// Compiles QueryFilter or ScanFilter. `operator` is null if the request has no
  /// ConditionalOperator.
  public static Condition filter(
      Map<String, AttributeCondition> conditions, @Nullable ConditionalOperator operator) {
    checkCount(conditions.size());
    List<Condition> terms = new ArrayList<>(conditions.size());
    conditions.forEach((name, condition) -> terms.add(condition.on(name)));
    checkOperator(operator, terms.size());
    if (terms.size() == 1) {
      return terms.getFirst();
    }
    return operator == ConditionalOperator.OR ? new Condition.Or(terms) : new Condition.And(terms);
  }

  /// Compiles KeyConditions.
  public static KeyExpression keyConditions(Map<String, AttributeCondition> conditions) {
    SequencedMap<String, SortRange> ranges = new LinkedHashMap<>();
    conditions.values().forEach(condition -> condition.operator().check(condition.values()));
    if (conditions.isEmpty()) {
      throw ApiException.validation("Conditions must be at least length 1");
    }
    conditions.forEach((name, condition) -> ranges.put(name, condition.range()));
    return new KeyExpression(ranges);
  }

  /// Compiles AttributeUpdates.
  public static Update attributeUpdates(Map<String, AttributeUpdate> updates) {
    List<UpdateAction> actions = new ArrayList<>(updates.size());
    updates.forEach((name, update) -> actions.add(update.on(name)));
    return Update.of(actions, Update.Wording.LEGACY);
  }

  /// Compiles AttributesToGet.
  public static Projection attributesToGet(List<String> names) {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        throw ApiException.validation(
            "One or more parameter values were invalid: Duplicate value in attribute name: "
                + name);
      }
    }
    return Projection.ofAttributes(names);
  }

  /// Applies the operator limit for expressions. AWS documents no limit for legacy conditions, but
  /// its requests are smaller.
  private static void checkCount(int conditions) {
    if (conditions > Limits.EXPRESSION_OPERATORS_MAX) {
      throw ApiException.validation(
          "One or more parameter values were invalid: Too many conditions; number of conditions: "
              + conditions);
    }
  }

  /// Checks that a ConditionalOperator has at least two conditions to combine. Call this even if
  /// the request has no Expected or filter parameter.
  ///
  /// @param conditions the number of conditions to combine
  public static void checkOperator(@Nullable ConditionalOperator operator, int conditions) {
    if (operator == null || conditions > 1) {
      return;
    }
    throw conditions == 0
        ? ApiException.validation("ConditionalOperator cannot be used without Filter or Expected")
        : singleCondition();
  }

  /// Returns the error for a ConditionalOperator with only one condition.
  public static ApiException singleCondition() {
    return ApiException.validation(
        "ConditionalOperator can only be used when Filter or Expected has two or more elements");
  }
}
