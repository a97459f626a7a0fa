package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Static checks on operands that need no item: operand counts, and the types of literals and
/// function results.
final class OperandChecks {
  private static final String WRONG_TYPE =
      "Incorrect operand type for operator or function; operator or function: ";

  private final ExpressionKind kind;

  OperandChecks(ExpressionKind kind) {
    this.kind = kind;
  }

  /// Returns the static type of a bound operand, or null if the type depends on the item.
  static AttributeValue.@Nullable Type type(Operand operand) {
    return switch (operand) {
      case Path _, Operand.Placeholder _ -> null;
      case Operand.Literal(AttributeValue value) -> value.type();
      case Operand.Call call ->
          switch (call.function()) {
            case SIZE, PLUS, MINUS -> AttributeValue.Type.N;
            case LIST_APPEND -> AttributeValue.Type.L;
            case IF_NOT_EXISTS -> null;
            case ATTRIBUTE_EXISTS, ATTRIBUTE_NOT_EXISTS, ATTRIBUTE_TYPE, BEGINS_WITH, CONTAINS ->
                AttributeValue.Type.BOOL;
          };
    };
  }

  /// Checks the placement and operand count of each function, innermost first.
  void counts(Operand operand) {
    counts(operand, false);
  }

  /// @param inner whether the operand is nested in a function or an arithmetic operation
  private void counts(Operand operand, boolean inner) {
    if (operand instanceof Operand.Call call) {
      call.arguments().forEach(argument -> counts(argument, true));
      if (inner && call.function() == Function.LIST_APPEND) {
        throw kind.invalid(
            "The function is not allowed to be used this way in an expression; function: "
                + call.function().text());
      }
      if (call.arguments().size() != call.function().operands()) {
        throw kind.invalid(
            "Incorrect number of operands for operator or function; operator or function: "
                + call.function().text()
                + ", number of operands: "
                + call.arguments().size());
      }
    }
  }

  /// Like AWS, rejects a path that is compared with itself.
  void distinct(String operator, List<Operand> operands) {
    if (operands.getFirst() instanceof Path first && operands.lastIndexOf(first) > 0) {
      throw kind.invalid(
          "The first operand must be distinct from the remaining operands for this operator or"
              + " function; operator: "
              + operator
              + ", first operand: "
              + first);
    }
  }

  /// Checks the operand types of each function, innermost first.
  @SuppressWarnings("ReferenceEquality") // A request's own `size(:null)` must still be rejected.
  void types(Operand operand) {
    if (operand instanceof Operand.Call call && operand != Binder.NO_VALUE) {
      call.arguments().forEach(this::types);
      function(call);
    }
  }

  /// Checks that a literal in an ordering comparison has an ordered type.
  void ordered(String operator, Operand operand) {
    if (operand instanceof Operand.Literal(AttributeValue value)
        && !Ordering.isOrdered(value.type())) {
      throw kind.invalid(WRONG_TYPE + operator + ", operand type: " + value.type());
    }
  }

  /// If both bounds are literals, checks that they have the same type and are in ascending order.
  void bounds(Operand low, Operand high) {
    if (low instanceof Operand.Literal(AttributeValue lower)
        && high instanceof Operand.Literal(AttributeValue upper)) {
      if (lower.type() != upper.type()) {
        throw bounds("same data type for lower and upper bounds", lower, upper);
      }
      if (Ordering.compare(lower, upper) > 0) {
        throw bounds("upper bound to be greater than or equal to lower bound", lower, upper);
      }
    }
  }

  private ApiException bounds(String need, AttributeValue lower, AttributeValue upper) {
    return kind.invalid(
        "The BETWEEN operator requires "
            + need
            + "; lower bound operand: AttributeValue: "
            + ValueText.of(lower)
            + ", upper bound operand: AttributeValue: "
            + ValueText.of(upper));
  }

  private void function(Operand.Call call) {
    Function function = call.function();
    switch (function) {
      case ATTRIBUTE_EXISTS, ATTRIBUTE_NOT_EXISTS, IF_NOT_EXISTS -> requirePath(call);
      case ATTRIBUTE_TYPE -> attributeType(call);
      case BEGINS_WITH ->
          call.arguments()
              .forEach(operand ->
                  allow(function, operand, AttributeValue.Type.S, AttributeValue.Type.B));
      case SIZE ->
          reject(
              function,
              call.argument(0),
              AttributeValue.Type.N,
              AttributeValue.Type.BOOL,
              AttributeValue.Type.NULL);
      case LIST_APPEND ->
          call.arguments().forEach(operand -> allow(function, operand, AttributeValue.Type.L));
      case PLUS, MINUS ->
          call.arguments().forEach(operand -> allow(function, operand, AttributeValue.Type.N));
      case CONTAINS -> {}
    }
  }

  private void requirePath(Operand.Call call) {
    if (!(call.argument(0) instanceof Path)) {
      throw kind.invalid(
          "Operator or function requires a document path; operator or function: "
              + call.function().text());
    }
  }

  private void attributeType(Operand.Call call) {
    AttributeValue.@Nullable Type type = type(call.argument(1));
    if (type == null) {
      throw wrongType(
          call.function(),
          kind == ExpressionKind.STATEMENT
              ? "{NS,SS,L,BS,N,M,B,BOOL,NULL,S}"
              : "{S,SS,N,NS,B,BS,BOOL,NULL,L,M,HD,DOUBLE,FLOAT,HDS,FS,DOUBLESET,DICT,DECIMAL,INT,DECIMALSET,INTSET}");
    }
    allow(call.function(), call.argument(1), AttributeValue.Type.S);
    if (call.argument(1) instanceof Operand.Literal(AttributeValue.S(String name))
        && !isTypeName(name)) {
      throw kind.invalid(
          "Invalid attribute type name found; type: "
              + name
              + ", valid types: "
              + (kind == ExpressionKind.STATEMENT
                  ? "{N,BS,L,B,NULL,M,S,SS,NS,BOOL}"
                  : "{S,SS,N,NS,B,BS,BOOL,NULL,L,M}"));
    }
  }

  private static boolean isTypeName(String name) {
    for (AttributeValue.Type type : AttributeValue.Type.values()) {
      if (type.name().equals(name)) {
        return true;
      }
    }
    return false;
  }

  private void allow(Function function, Operand operand, AttributeValue.Type... types) {
    AttributeValue.@Nullable Type type = type(operand);
    if (type != null && !List.of(types).contains(type)) {
      throw wrongType(function, type.name());
    }
  }

  private void reject(Function function, Operand operand, AttributeValue.Type... types) {
    AttributeValue.@Nullable Type type = type(operand);
    if (type != null && List.of(types).contains(type)) {
      throw wrongType(function, type.name());
    }
  }

  private ApiException wrongType(Function function, String type) {
    return kind.invalid(WRONG_TYPE + function.text() + ", operand type: " + type);
  }
}
