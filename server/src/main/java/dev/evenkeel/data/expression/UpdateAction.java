package dev.evenkeel.data.expression;

/// One action of an update.
public sealed interface UpdateAction {
  Path path();

  /// Whether the action can add data to the item.
  default boolean isAdditive() {
    return this instanceof Set || this instanceof Add;
  }

  /// Assigns a value to the path.
  record Set(Path path, Operand value) implements UpdateAction {}

  record Remove(Path path) implements UpdateAction {}

  /// Adds a number to a number, or elements to a set.
  record Add(Path path, Operand value) implements UpdateAction {}

  /// Removes elements from a set.
  record Delete(Path path, Operand value) implements UpdateAction {}
}
