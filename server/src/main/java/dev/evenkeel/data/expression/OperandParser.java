package dev.evenkeel.data.expression;

import dev.evenkeel.data.expression.DeferredErrors.Category;
import dev.evenkeel.data.model.Limits;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses the elements shared by all grammars: paths, placeholders, function calls and parentheses.
abstract class OperandParser {
  private static final BigInteger INDEX_MAX = BigInteger.valueOf(Integer.MAX_VALUE);

  final Tokens tokens;
  final DeferredErrors errors;
  private int operators;

  /// The number of calls that are open.
  private int depth;

  OperandParser(ExpressionKind kind, String text) {
    this.tokens = new Tokens(kind, text);
    this.errors = new DeferredErrors(kind);
  }

  /// Parses one function argument.
  abstract Operand argument();

  /// Parses an operand, optionally in parentheses.
  final Operand operand() {
    int open = 0;
    while (tokens.accept("(")) {
      open++;
    }
    if (open > 1) {
      redundantParentheses();
    }
    Operand operand = leaf();
    for (; open > 0; open--) {
      tokens.expect(")");
      operand = withTail(operand);
    }
    return operand;
  }

  /// Parses the rest of a path that continues after a closing parenthesis.
  final Operand withTail(Operand operand) {
    return operand instanceof Path path ? longerPath(new ArrayList<>(path.elements())) : operand;
  }

  final void redundantParentheses() {
    errors.add(Category.PARENTHESES, "The expression has redundant parentheses;");
  }

  /// Parses an operand that does not start with a parenthesis.
  final Operand leaf() {
    Token token = tokens.peek();
    return switch (token.type()) {
      case PLACEHOLDER -> new Operand.Placeholder(tokens.next().text());
      case ALIAS -> path();
      case NAME -> isKeyword(token) || !tokens.followedBy("(") ? path() : call();
      case NUMBER, SYMBOL, END -> throw tokens.unexpected();
    };
  }

  final Path path() {
    List<Path.Element> elements = new ArrayList<>(1);
    elements.add(name());
    return longerPath(elements);
  }

  /// Parses the remaining elements of a path.
  private Path longerPath(List<Path.Element> elements) {
    while (true) {
      if (tokens.accept(".")) {
        elements.add(name());
      } else if (tokens.accept("[")) {
        elements.add(index());
      } else {
        break;
      }
    }
    if (elements.size() > Path.ELEMENTS_MAX) {
      errors.add(
          Category.PATH_LIMIT,
          "The document path has too many nesting elements; nesting levels: " + elements.size());
    }
    return new Path(elements);
  }

  /// Counts one operator or function.
  final void countOperator() {
    operators++;
  }

  /// Call at the end of the text, because the error has the total.
  final void checkOperatorCount() {
    if (operators > Limits.EXPRESSION_OPERATORS_MAX) {
      throw tokens
          .kind()
          .invalid("The expression contains too many operators; operator count: " + operators);
    }
  }

  private Path.Element name() {
    Token token = tokens.peek();
    if (token.type() == Token.Type.ALIAS) {
      tokens.next();
      return new Path.Element.Alias(token.text());
    }
    if (token.type() != Token.Type.NAME || isKeyword(token)) {
      throw tokens.unexpected();
    }
    tokens.next();
    if (ReservedWords.contains(token.text())) {
      errors.add(
          Category.RESERVED_WORD,
          "Attribute name is a reserved keyword; reserved keyword: " + token.text());
    }
    return new Path.Element.Name(token.text());
  }

  private Path.Element index() {
    Token token = tokens.peek();
    if (token.type() != Token.Type.NUMBER) {
      throw tokens.unexpected();
    }
    tokens.next();
    tokens.expect("]");
    BigInteger index = new BigInteger(token.text());
    if (index.compareTo(INDEX_MAX) > 0) {
      errors.add(
          Category.PATH_LIMIT,
          "List index is not within the allowable range; index: [" + token.text() + "]");
      index = INDEX_MAX;
    }
    return new Path.Element.Index(index.intValueExact());
  }

  private Operand.Call call() {
    Token name = tokens.next();
    tokens.expect("(");
    countOperator();
    // Nested calls use the stack, so they cannot be counted to the end.
    if (++depth > Limits.EXPRESSION_OPERATORS_MAX) {
      checkOperatorCount();
    }
    List<Operand> arguments = new ArrayList<>(2);
    do {
      arguments.add(argument());
    } while (tokens.accept(","));
    depth--;
    tokens.expect(")");
    return new Operand.Call(function(name.text()), arguments);
  }

  private Function function(String name) {
    @Nullable Function function = Function.named(name);
    if (function != null && function.belongsTo(tokens.kind())) {
      return function;
    }
    String place = tokens.kind() == ExpressionKind.UPDATE ? "an update" : "a condition";
    errors.add(
        Category.UNKNOWN_FUNCTION,
        (function == null
                ? "Invalid function name"
                : "The function is not allowed in " + place + " expression")
            + "; function: "
            + name);
    // Any function will do, because the error is reported before the tree is used.
    return Function.SIZE;
  }

  private boolean isKeyword(Token token) {
    return tokens.kind().isKeyword(token.text());
  }
}
