package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.List;

/// Replaces aliases with names and placeholders with values, from left to right.
final class Binder {
  /// An operand that never has a value, and so equals no attribute.
  static final Operand NO_VALUE =
      new Operand.Call(Function.SIZE, List.of(new Operand.Literal(AttributeValue.Null.INSTANCE)));

  private final ExpressionKind kind;
  private final ExpressionScope scope;

  Binder(ExpressionKind kind, ExpressionScope scope) {
    this.kind = kind;
    this.scope = scope;
  }

  Operand bind(Operand operand) {
    return switch (operand) {
      case Path path -> bind(path);
      case Operand.Placeholder(String name) -> new Operand.Literal(scope.value(kind, name));
      case Operand.Literal literal -> literal;
      case Operand.Call call -> bind(call);
    };
  }

  /// Binds an operand that is tested for equality with `other`. A value that is nested deeper than
  /// any item equals no attribute. It cannot be sent to a replica, so [#NO_VALUE] replaces it.
  Operand bindCompared(Operand operand, Operand other) {
    return other instanceof Path
            && operand instanceof Operand.Placeholder(String name)
            && scope.useIfTooDeep(name)
        ? NO_VALUE
        : bind(operand);
  }

  Operand.Call bind(Operand.Call call) {
    return new Operand.Call(call.function(), bind(call.arguments()));
  }

  List<Operand> bind(List<Operand> operands) {
    List<Operand> bound = new ArrayList<>(operands.size());
    for (Operand operand : operands) {
      bound.add(bind(operand));
    }
    return bound;
  }

  Path bind(Path path) {
    if (path.isBound()) {
      return path;
    }
    List<Path.Element> elements = new ArrayList<>(path.elements().size());
    for (Path.Element element : path.elements()) {
      elements.add(
          element instanceof Path.Element.Alias(String alias)
              ? new Path.Element.Name(scope.name(kind, alias))
              : element);
    }
    return new Path(elements);
  }

  /// Checks only that the aliases are defined. Used where undefined names must be reported before
  /// undefined values.
  void resolveNames(Operand operand) {
    switch (operand) {
      case Path path -> bind(path);
      case Operand.Placeholder _, Operand.Literal _ -> {}
      case Operand.Call(Function _, List<Operand> arguments) ->
          arguments.forEach(this::resolveNames);
    }
  }
}
