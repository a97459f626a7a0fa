package dev.evenkeel.data.expression;

import org.jspecify.annotations.Nullable;

/// The functions available in expressions, and the arithmetic operators of SET.
public enum Function {
  ATTRIBUTE_EXISTS("attribute_exists", 1),
  ATTRIBUTE_NOT_EXISTS("attribute_not_exists", 1),
  ATTRIBUTE_TYPE("attribute_type", 2),
  BEGINS_WITH("begins_with", 2),
  CONTAINS("contains", 2),
  SIZE("size", 1),
  IF_NOT_EXISTS("if_not_exists", 2),
  LIST_APPEND("list_append", 2),
  PLUS("+", 2),
  MINUS("-", 2);

  private final String text;
  private final int operands;

  Function(String text, int operands) {
    this.text = text;
    this.operands = operands;
  }

  /// Returns the case-sensitive name used in expressions.
  public String text() {
    return text;
  }

  /// Returns the number of operands that the function takes.
  int operands() {
    return operands;
  }

  /// Returns the named function, or null if no kind of expression has it.
  static @Nullable Function named(String name) {
    for (Function function : values()) {
      if (function.text.equals(name)) {
        return function;
      }
    }
    return null;
  }

  /// Whether the function returns a Boolean.
  public boolean isPredicate() {
    return switch (this) {
      case ATTRIBUTE_EXISTS, ATTRIBUTE_NOT_EXISTS, ATTRIBUTE_TYPE, BEGINS_WITH, CONTAINS -> true;
      case SIZE, IF_NOT_EXISTS, LIST_APPEND, PLUS, MINUS -> false;
    };
  }

  boolean belongsTo(ExpressionKind kind) {
    return switch (this) {
      case IF_NOT_EXISTS, LIST_APPEND -> kind == ExpressionKind.UPDATE;
      case PLUS, MINUS -> false;
      case ATTRIBUTE_EXISTS, ATTRIBUTE_NOT_EXISTS, ATTRIBUTE_TYPE, BEGINS_WITH, CONTAINS, SIZE ->
          kind != ExpressionKind.UPDATE && kind != ExpressionKind.PROJECTION;
    };
  }
}
