package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;

/// An expression that evaluates to a value, or to nothing if the item does not have the attribute.
public sealed interface Operand extends Term
    permits Path, Operand.Placeholder, Operand.Literal, Operand.Call {
  /// A key in ExpressionAttributeValues, including the colon. Occurs only in unbound trees.
  record Placeholder(String name) implements Operand {}

  record Literal(AttributeValue value) implements Operand {}

  /// A function or arithmetic operator applied to its operands.
  record Call(Function function, List<Operand> arguments) implements Operand {
    public Call {
      arguments = List.copyOf(arguments);
    }

    Operand argument(int index) {
      return arguments.get(index);
    }
  }
}
