package dev.evenkeel.data.partiql;

import dev.evenkeel.data.expression.Condition;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses expressions into [Term]s.
///
/// ```
/// or         := and (OR and)*
/// and        := not (AND not)*
/// not        := NOT* comparison
/// comparison := sum [comparator sum | [NOT] BETWEEN sum AND sum | [NOT] IN list | [NOT] LIKE sum
///               | IS [NOT] type]
/// sum        := signed (('+' | '-' | '*' | '/' | '%' | '||') signed)*
/// signed     := ('-' | '+')* primary
/// primary    := string | number | TRUE | FALSE | NULL | MISSING | '?' | path | function
///               | '(' or ')' | '[' or,… ']' | '<<' or,… '>>' | '{' or ':' or,… '}'
/// ```
///
/// The number of operators and functions is limited. So is the nesting depth, because each level
/// uses stack space.
final class TermParser {
  /// The maximum bracket nesting depth. Each level uses about 2 KB of stack.
  static final int NESTING_MAX = 100;

  private static final Set<String> ARITHMETIC = Set.of("+", "-", "*", "/", "%", "||");
  private static final Set<String> OPERATOR_WORDS =
      Set.of("and", "or", "not", "is", "in", "between", "like");
  private static final Set<String> TYPES =
      Set.of(
          "ANY",
          "BAG",
          "BIGINT",
          "BLOB",
          "BOOL",
          "BOOLEAN",
          "CHAR",
          "CHARACTER",
          "CLOB",
          "DATE",
          "DECIMAL",
          "DOUBLE",
          "FLOAT",
          "INT",
          "INT2",
          "INT4",
          "INT8",
          "INTEGER",
          "LIST",
          "MISSING",
          "NULL",
          "NUMERIC",
          "REAL",
          "SEXP",
          "SMALLINT",
          "STRING",
          "STRUCT",
          "SYMBOL",
          "TIME",
          "TIMESTAMP",
          "TUPLE",
          "VARCHAR");
  private static final BigDecimal INDEX_LIMIT = BigDecimal.valueOf(Integer.MAX_VALUE);

  /// The maximum number of elements in a path, as for native expressions.
  private static final int PATH_ELEMENTS_MAX = 32;

  private final Tokens tokens;
  private int parameters;
  private int operators;
  private int nesting;

  TermParser(Tokens tokens) {
    this.tokens = tokens;
  }

  /// Returns the number of parameters read so far.
  int parameters() {
    return parameters;
  }

  Term term() {
    enter();
    Term term = or();
    nesting--;
    return term;
  }

  private Term or() {
    Term first = and();
    if (!tokens.peek().isKeyword("or")) {
      return first;
    }
    List<Term> terms = new ArrayList<>();
    terms.add(first);
    while (tokens.peek().isKeyword("or")) {
      infix();
      terms.add(and());
    }
    return new Term.Or(terms, first.at());
  }

  private Term and() {
    Term first = not();
    if (!tokens.peek().isKeyword("and")) {
      return first;
    }
    List<Term> terms = new ArrayList<>();
    terms.add(first);
    while (tokens.peek().isKeyword("and")) {
      infix();
      terms.add(not());
    }
    return new Term.And(terms, first.at());
  }

  private Term not() {
    Token at = tokens.peek();
    int nots = 0;
    while (tokens.acceptKeyword("not")) {
      countOperator();
      nots++;
    }
    Term term = comparison();
    for (; nots > 0; nots--) {
      term = new Term.Not(term, at);
    }
    return term;
  }

  private Term comparison() {
    Term left = sum();
    Token at = tokens.peek();
    Condition.@Nullable Comparator comparator = comparator(at);
    if (comparator != null) {
      infix();
      return new Term.Comparison(comparator, left, sum(), at);
    }
    if (at.isKeyword("is")) {
      return is(left);
    }
    boolean negated = at.isKeyword("not");
    Token operator = tokens.peek(negated ? 1 : 0);
    if (!operator.isKeyword("between")
        && !operator.isKeyword("in")
        && !operator.isKeyword("like")) {
      return left;
    }
    if (negated) {
      tokens.next();
      countOperator();
    }
    infix();
    Term term =
        switch (operator.text()) {
          case "between" -> between(left, operator);
          case "in" -> new Term.In(left, candidates(), operator);
          default -> new Term.Like(left, sum(), operator);
        };
    return negated ? new Term.Not(term, at) : term;
  }

  private Term between(Term value, Token at) {
    Term low = sum();
    if (!tokens.peek().isKeyword("and")) {
      throw StatementErrors.expected("AND keyword");
    }
    tokens.next();
    if (tokens.peek().isEnd()) {
      throw StatementErrors.expected("expression after AND");
    }
    return new Term.Between(value, low, sum(), at);
  }

  /// Reads an IN list, written as `[1, 2]` or `(1, 2)`.
  private List<Term> candidates() {
    Token open = tokens.peek();
    if (tokens.accept("(")) {
      return elements(")", "RIGHT_PAREN");
    }
    if (tokens.accept("[")) {
      return elements("]", "RIGHT_BRACKET");
    }
    throw StatementErrors.at("IN needs a list", open);
  }

  private Term is(Term value) {
    Token at = tokens.next();
    countOperator();
    boolean negated = tokens.acceptKeyword("not");
    if (negated) {
      countOperator();
    }
    Token type = tokens.peek();
    String name = type.text().toUpperCase(Locale.ROOT);
    if ((type.type() != Token.Type.NAME && type.type() != Token.Type.KEYWORD)
        || !TYPES.contains(name)) {
      throw StatementErrors.expected("type name");
    }
    tokens.next();
    if (name.equals("DOUBLE")) {
      tokens.acceptKeyword("precision");
    }
    if (name.equals("CHARACTER")) {
      tokens.acceptKeyword("varying");
    }
    Term term = new Term.Is(value, name, at);
    return negated ? new Term.Not(term, at) : term;
  }

  private Term sum() {
    Term left = signed();
    while (tokens.peek().type() == Token.Type.SYMBOL && ARITHMETIC.contains(tokens.peek().text())) {
      Token at = tokens.peek();
      infix();
      left = new Term.Arithmetic(at.text(), left, signed(), at);
    }
    return left;
  }

  private Term signed() {
    boolean negative = false;
    Token at = tokens.peek();
    while (tokens.peek().isSymbol("-") || tokens.peek().isSymbol("+")) {
      countOperator();
      negative ^= tokens.next().isSymbol("-");
    }
    Term term = primary();
    if (!negative) {
      return term;
    }
    if (term instanceof Term.Numeral(BigDecimal value, Token number)
        && value.signum() == 0
        && !isDigits(number.text())) {
      return new Term.Unsupported("Negative zero decimal is not supported", number);
    }
    return term instanceof Term.Numeral(BigDecimal value, Token _)
        ? new Term.Numeral(value.negate(), at)
        : new Term.Negative(term, at);
  }

  private Term primary() {
    Token token = tokens.peek();
    return switch (token.type()) {
      case STRING -> new Term.Constant(new AttributeValue.S(tokens.next().text()), token);
      case NUMBER -> new Term.Numeral(number(tokens.next()), token);
      case NAME -> tokens.peek(1).isSymbol("(") ? call() : attribute();
      case QUOTED_NAME -> attribute();
      case ION ->
          new Term.Unsupported(
              "Ion Literals are not supported: " + ionType(tokens.next().text().strip()), token);
      case KEYWORD -> keyword(token);
      case SYMBOL -> symbol(token);
      case END -> throw unexpected();
    };
  }

  private static String ionType(String text) {
    return switch (text) {
      case "null" -> "NULL";
      case "true", "false" -> "BOOL";
      case String _ when text.matches("-?[0-9]+") -> "INT";
      case String _ when text.matches("-?[0-9]+\\.[0-9]*") -> "DECIMAL";
      case String _ when text.startsWith("\"") -> "STRING";
      case String _ when text.startsWith("[") -> "LIST";
      case String _ when text.startsWith("{") -> text.startsWith("{{") ? "BLOB" : "STRUCT";
      default -> "SYMBOL";
    };
  }

  private Term keyword(Token token) {
    @Nullable Term constant =
        switch (token.text()) {
          case "true" -> new Term.Constant(new AttributeValue.Bool(true), token);
          case "false" -> new Term.Constant(new AttributeValue.Bool(false), token);
          case "null" -> new Term.Constant(AttributeValue.Null.INSTANCE, token);
          case "missing" -> new Term.Missing(token);
          default -> null;
        };
    if (constant != null) {
      tokens.next();
      return constant;
    }
    if (tokens.peek(1).isSymbol("(") && !OPERATOR_WORDS.contains(token.text())) {
      return call();
    }
    throw incomplete(token);
  }

  /// AWS parses whatever a keyword can begin, even in place of a name. Returns the error for the
  /// part that is then missing.
  private ApiException incomplete(Token keyword) {
    Token next = tokens.peek(1);
    String found = ", found " + (next.type() == Token.Type.NUMBER ? "INT" : "SYMBOL");
    return switch (keyword.text()) {
      case "from" ->
          next.isEnd()
              ? StatementErrors.statement("Unexpected term")
              : StatementErrors.expected("data manipulation");
      case "select" -> {
        if (next.type() == Token.Type.SYMBOL && !next.isSymbol("*")) {
          tokens.next();
        }
        yield unexpected();
      }
      case "values" -> StatementErrors.expected("LEFT_PAREN for row value constructor");
      case "update" -> StatementErrors.expected("identifier for simple path");
      case "delete" -> StatementErrors.expected("FROM after DELETE");
      case "date" -> StatementErrors.expected("date string followed by the keyword DATE" + found);
      case "time" ->
          StatementErrors.expected(
              "time string followed by the keyword TIME OR TIME WITH TIME ZONE" + found);
      case "cast" -> StatementErrors.statement("Missing left parenthesis after cast");
      default -> unexpected();
    };
  }

  private Term symbol(Token token) {
    return switch (token.text()) {
      case "?" -> {
        tokens.next();
        yield new Term.Parameter(parameters++, token);
      }
      case "(" -> {
        tokens.next();
        Term term = term();
        expect(")", "RIGHT_PAREN");
        yield term;
      }
      case "[" -> {
        tokens.next();
        yield new Term.ListOf(elements("]", "RIGHT_BRACKET"), token);
      }
      case "<<" -> {
        tokens.next();
        yield new Term.SetOf(elements(">>", "RIGHT_DOUBLE_ANGLE_BRACKET"), token);
      }
      case "{" -> {
        tokens.next();
        yield new Term.MapOf(entries(), token);
      }
      default -> throw unexpected();
    };
  }

  /// Reads comma-separated terms and the closing bracket.
  private List<Term> elements(String close, String name) {
    List<Term> elements = new ArrayList<>();
    if (tokens.accept(close)) {
      return elements;
    }
    do {
      elements.add(term());
    } while (tokens.accept(","));
    expect(close, name);
    return elements;
  }

  private List<Term.Entry> entries() {
    List<Term.Entry> entries = new ArrayList<>();
    if (tokens.accept("}")) {
      return entries;
    }
    do {
      Term key = term();
      expect(":", "COLON");
      entries.add(new Term.Entry(key, term()));
    } while (tokens.accept(","));
    expect("}", "RIGHT_CURLY");
    return entries;
  }

  private Term call() {
    Token name = tokens.next();
    countOperator();
    tokens.next();
    List<Term> arguments = elements(")", "RIGHT_PAREN");
    return new Term.Call(name.text().toLowerCase(Locale.ROOT), arguments, name);
  }

  private Term attribute() {
    Token at = tokens.peek();
    return new Term.Attribute(path(), at);
  }

  /// Reads a path. The current token must be a name.
  Path path() {
    List<Path.Element> elements = new ArrayList<>(1);
    elements.add(new Path.Element.Name(tokens.next().text()));
    while (true) {
      if (tokens.accept(".")) {
        if (!tokens.peek().isName()) {
          throw StatementErrors.noPathPart();
        }
        elements.add(new Path.Element.Name(tokens.next().text()));
      } else if (tokens.accept("[")) {
        elements.add(index());
      } else {
        break;
      }
    }
    if (elements.size() > PATH_ELEMENTS_MAX) {
      throw ApiException.validation(
          "The document path has too many nesting elements; nesting levels: " + elements.size());
    }
    return new Path(elements);
  }

  private Path.Element index() {
    boolean negative = tokens.accept("-");
    Token token = tokens.peek();
    if (token.type() != Token.Type.NUMBER || !isDigits(token.text())) {
      throw StatementErrors.at("Unexpected path component", token);
    }
    tokens.next();
    expect("]", "RIGHT_BRACKET");
    BigDecimal index = number(token);
    if (negative || index.compareTo(INDEX_LIMIT) > 0) {
      throw StatementErrors.at(
          "List index is not within the allowable range; index: ["
              + (negative ? "-" : "")
              + token.text()
              + "]",
          token);
    }
    return new Path.Element.Index(index.intValueExact());
  }

  private static boolean isDigits(String text) {
    return text.chars().allMatch(c -> c >= '0' && c <= '9');
  }

  private static BigDecimal number(Token token) {
    String text = token.text();
    int exponent = Math.max(text.indexOf('e'), text.indexOf('E'));
    try {
      if (exponent >= 0) {
        Integer.parseInt(text, exponent + 1, text.length(), 10);
      }
      return new BigDecimal(text);
    } catch (NumberFormatException _) {
      // The exponent or the resulting scale overflows an int.
      throw StatementErrors.statement("");
    }
  }

  /// Consumes an infix operator and checks that an operand follows.
  private void infix() {
    tokens.next();
    countOperator();
    if (tokens.peek().isEnd()) {
      throw StatementErrors.statement("Missing right-hand side expression of infix operator");
    }
  }

  private static Condition.@Nullable Comparator comparator(Token token) {
    if (token.type() != Token.Type.SYMBOL) {
      return null;
    }
    return switch (token.text()) {
      case "=" -> Condition.Comparator.EQ;
      case "<>", "!=" -> Condition.Comparator.NE;
      case "<" -> Condition.Comparator.LT;
      case "<=" -> Condition.Comparator.LE;
      case ">" -> Condition.Comparator.GT;
      case ">=" -> Condition.Comparator.GE;
      default -> null;
    };
  }

  private void expect(String symbol, String name) {
    if (!tokens.accept(symbol)) {
      throw StatementErrors.expected(name);
    }
  }

  /// Returns the error for a token that cannot start a term.
  ApiException unexpected() {
    Token token = tokens.peek();
    boolean operator =
        token.type() == Token.Type.KEYWORD
            ? OPERATOR_WORDS.contains(token.text())
            : comparator(token) != null || ARITHMETIC.contains(token.text());
    if (operator && token.type() != Token.Type.STRING) {
      return StatementErrors.statement("Unexpected operator");
    }
    return StatementErrors.statement(
        token.type() == Token.Type.KEYWORD ? "Unexpected keyword" : "Unexpected term");
  }

  private void countOperator() {
    operators++;
    if (operators > Limits.EXPRESSION_OPERATORS_MAX) {
      throw ApiException.validation(
          "The expression contains too many operators; operator count: " + operators);
    }
  }

  private void enter() {
    nesting++;
    if (nesting > NESTING_MAX) {
      throw StatementErrors.statement(
          "The statement is nested more than " + NESTING_MAX + " levels deep");
    }
  }
}
