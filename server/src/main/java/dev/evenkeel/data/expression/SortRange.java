package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import org.jspecify.annotations.Nullable;

/// The range of sort keys that a query selects.
///
/// @param operator how keys are compared with the operands
/// @param operand the value to compare with; for [Operator#BETWEEN], the inclusive lower bound
/// @param upper the inclusive upper bound for [Operator#BETWEEN]; otherwise null
public record SortRange(Operator operator, AttributeValue operand, @Nullable AttributeValue upper) {
  public enum Operator {
    EQ,
    LT,
    LE,
    GT,
    GE,
    BETWEEN,
    BEGINS_WITH
  }
}
