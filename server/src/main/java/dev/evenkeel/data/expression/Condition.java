package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemView;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The syntax tree of a condition on one item.
public sealed interface Condition extends Term {
  /// Whether the item satisfies the condition. Null is treated as an item with no attributes.
  default boolean test(@Nullable BinaryItem item) {
    return ConditionEvaluator.test(this, new ItemView(item));
  }

  /// Whether evaluating the condition on items of this size takes milliseconds, and so must not run
  /// on a thread that others are waiting for.
  default boolean isExpensive(long bytes) {
    return ConditionEvaluator.isExpensive(this, bytes);
  }

  /// Returns the top-level attributes that the condition refers to, in expression order.
  default Set<String> attributes() {
    return Attributes.of(this);
  }

  record And(List<Condition> terms) implements Condition {
    public And {
      terms = List.copyOf(terms);
    }
  }

  record Or(List<Condition> terms) implements Condition {
    public Or {
      terms = List.copyOf(terms);
    }
  }

  record Not(Condition term) implements Condition {}

  record Comparison(Comparator comparator, Operand left, Operand right) implements Condition {}

  /// Both bounds are inclusive.
  record Between(Operand value, Operand low, Operand high) implements Condition {}

  record In(Operand value, List<Operand> candidates) implements Condition {
    public In {
      candidates = LiteralSet.copyOf(candidates);
    }
  }

  /// A call to a function that returns a Boolean.
  record Predicate(Operand.Call call) implements Condition {}

  /// The comparison operators.
  enum Comparator {
    EQ("="),
    NE("<>"),
    LT("<"),
    LE("<="),
    GT(">"),
    GE(">=");

    private final String text;

    Comparator(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }

    /// Whether the operator requires operands of an ordered type.
    boolean orders() {
      return this != EQ && this != NE;
    }

    /// Returns the equivalent operator for swapped operands.
    public Comparator mirrored() {
      return switch (this) {
        case EQ, NE -> this;
        case LT -> GT;
        case LE -> GE;
        case GT -> LT;
        case GE -> LE;
      };
    }

    static @Nullable Comparator of(Token token) {
      for (Comparator comparator : values()) {
        if (token.is(comparator.text)) {
          return comparator;
        }
      }
      return null;
    }
  }
}
