package dev.evenkeel.data.expression;

/// A condition or an operand. The parser cannot tell which of the two a parenthesized term is until
/// it sees the next operator.
public sealed interface Term permits Condition, Operand {}
