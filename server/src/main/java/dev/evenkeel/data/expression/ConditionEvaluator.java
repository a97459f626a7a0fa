package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Evaluates bound conditions against one item. If an operand has no value, every comparison except
/// `<>` is false.
final class ConditionEvaluator {
  /// Minimum item size at which the cost of a condition is estimated.
  private static final long ESTIMATED_BYTES_MIN = 16 << 10;

  /// A condition is expensive if it reads this many bytes, assuming that each path reads the whole
  /// item.
  private static final long EXPENSIVE_BYTES_MIN = 2 << 20;

  private ConditionEvaluator() {}

  static boolean isExpensive(Condition condition, long bytes) {
    return bytes >= ESTIMATED_BYTES_MIN
        && bytes * Attributes.paths(condition).size() >= EXPENSIVE_BYTES_MIN;
  }

  static boolean test(Condition condition, ItemView item) {
    return switch (condition) {
      case Condition.And(List<Condition> terms) -> all(terms, item);
      case Condition.Or(List<Condition> terms) -> any(terms, item);
      case Condition.Not(Condition term) -> !test(term, item);
      case Condition.Comparison(Condition.Comparator comparator, Operand left, Operand right) ->
          compare(comparator, value(left, item), value(right, item));
      case Condition.Between(Operand value, Operand low, Operand high) ->
          between(value(value, item), value(low, item), value(high, item));
      case Condition.In(Operand value, List<Operand> candidates) -> in(value, candidates, item);
      case Condition.Predicate(Operand.Call call) -> Functions.test(call, item);
    };
  }

  /// Returns the operand's value for the item, or null if it has none.
  static @Nullable AttributeValue value(Operand operand, ItemView item) {
    return switch (operand) {
      case Path path -> path.read(item);
      case Operand.Literal(AttributeValue value) -> value;
      case Operand.Placeholder placeholder ->
          throw new IllegalStateException("operand not bound: " + placeholder);
      case Operand.Call call -> Functions.value(call, item);
    };
  }

  private static boolean all(List<Condition> terms, ItemView item) {
    for (Condition term : terms) {
      if (!test(term, item)) {
        return false;
      }
    }
    return true;
  }

  private static boolean any(List<Condition> terms, ItemView item) {
    for (Condition term : terms) {
      if (test(term, item)) {
        return true;
      }
    }
    return false;
  }

  private static boolean compare(
      Condition.Comparator comparator,
      @Nullable AttributeValue left,
      @Nullable AttributeValue right) {
    if (!comparator.orders()) {
      boolean equal = left != null && left.equals(right);
      return equal == (comparator == Condition.Comparator.EQ);
    }
    if (left == null || right == null || !Ordering.areComparable(left, right)) {
      return false;
    }
    int order = Ordering.compare(left, right);
    return switch (comparator) {
      case LT -> order < 0;
      case LE -> order <= 0;
      case GT -> order > 0;
      case GE -> order >= 0;
      case EQ, NE -> throw new IllegalStateException("handled above");
    };
  }

  private static boolean between(
      @Nullable AttributeValue value, @Nullable AttributeValue low, @Nullable AttributeValue high) {
    return compare(Condition.Comparator.GE, value, low)
        && compare(Condition.Comparator.LE, value, high);
  }

  private static boolean in(Operand operand, List<Operand> candidates, ItemView item) {
    @Nullable AttributeValue value = value(operand, item);
    if (value == null) {
      return false;
    }
    if (candidates instanceof LiteralSet literals) {
      return literals.containsValue(value);
    }
    for (Operand candidate : candidates) {
      if (value.equals(value(candidate, item))) {
        return true;
      }
    }
    return false;
  }
}
