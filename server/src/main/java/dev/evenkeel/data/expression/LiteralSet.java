package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.util.AbstractList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The candidates of a long legacy `IN` condition, which are literals of one ordered type. A lookup
/// takes logarithmic time. The set is sorted because a client could choose colliding hash codes.
final class LiteralSet extends AbstractList<Operand> {
  private final List<Operand> candidates;
  private final NavigableSet<AttributeValue> values;

  private LiteralSet(List<Operand> candidates, NavigableSet<AttributeValue> values) {
    this.candidates = List.copyOf(candidates);
    this.values = values;
  }

  /// Returns an immutable copy of the candidates, which is a `LiteralSet` if they qualify.
  static List<Operand> copyOf(List<Operand> candidates) {
    if (candidates.size() <= Limits.IN_OPERANDS_MAX) {
      return List.copyOf(candidates);
    }
    NavigableSet<AttributeValue> values = new TreeSet<>(Ordering::compare);
    for (Operand candidate : candidates) {
      if (!(candidate instanceof Operand.Literal(AttributeValue value))
          || !Ordering.areComparable(value, values.isEmpty() ? value : values.first())) {
        return List.copyOf(candidates);
      }
      values.add(value);
    }
    return new LiteralSet(candidates, values);
  }

  boolean containsValue(AttributeValue value) {
    return Ordering.areComparable(value, values.first()) && values.contains(value);
  }

  @Override
  public Operand get(int index) {
    return candidates.get(index);
  }

  @Override
  public int size() {
    return candidates.size();
  }
}
