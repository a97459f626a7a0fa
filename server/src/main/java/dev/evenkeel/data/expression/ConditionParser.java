package dev.evenkeel.data.expression;

import dev.evenkeel.data.expression.DeferredErrors.Category;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses condition expressions.
///
/// ```
/// or         := and (OR and)*
/// and        := not (AND not)*
/// not        := NOT* comparison
/// comparison := operand ('=' | '<>' | '<' | '<=' | '>' | '>=') operand
///             | operand BETWEEN operand AND operand
///             | operand IN '(' operand (',' operand)* ')'
///             | function | '(' or ')'
/// operand    := path | placeholder | function | '(' operand ')'
/// ```
///
/// Open parentheses are kept on an explicit stack, because clients can nest them as deeply as the
/// operator limit allows. For example, an application that joins conditions one at a time sends
/// `(((a OR b) OR c) OR d)`.
///
/// Source: [Condition
/// expressions](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Expressions.OperatorsAndFunctions.html)
final class ConditionParser extends OperandParser {
  /// Parser state for an `or` production that is not yet complete.
  private static final class Level {
    /// Token position of the opening parenthesis, or −1 for the top level.
    final int start;

    /// The OR operands parsed so far.
    final List<Condition> ors = new ArrayList<>();

    /// The AND operands parsed since the last OR.
    final List<Condition> ands = new ArrayList<>();

    /// Number of NOTs preceding the next term.
    int nots;

    Level(int start) {
      this.start = start;
    }
  }

  private final Deque<Level> levels = new ArrayDeque<>();
  private Level level = new Level(-1);

  /// Token positions of the most recently closed pair of parentheses.
  private int groupStart = -1;

  private int groupEnd = -1;

  private ConditionParser(ExpressionKind kind, String text) {
    super(kind, text);
  }

  /// Parses the text into an unbound tree.
  static Condition parse(ExpressionKind kind, String text) {
    ConditionParser parser = new ConditionParser(kind, text);
    Condition condition = parser.expression();
    parser.checkOperatorCount();
    parser.errors.report(
        Category.PARENTHESES,
        Category.UNKNOWN_FUNCTION,
        Category.MISUSED_FUNCTION,
        Category.RESERVED_WORD,
        Category.PATH_LIMIT);
    return condition;
  }

  @Override
  Operand argument() {
    Operand operand = operand();
    rejectMisuse(operand);
    return operand;
  }

  private Condition expression() {
    while (true) {
      Term term = closeGroups(comparison(begin()));
      if (tokens.peek().type() == Token.Type.END && levels.isEmpty()) {
        return condition(endLevel(term));
      }
      connect(term);
    }
  }

  /// Parses any NOTs and opening parentheses before a term, then its first operand.
  private Operand begin() {
    while (true) {
      if (tokens.acceptKeyword("NOT")) {
        countOperator();
        level.nots++;
      } else if (tokens.peek().is("(")) {
        levels.push(level);
        level = new Level(tokens.position());
        tokens.next();
      } else {
        return leaf();
      }
    }
  }

  /// Consumes the closing parentheses after a term. A parenthesized term may be the left operand of
  /// a comparison that follows.
  private Term closeGroups(Term term) {
    Term whole = term;
    while (!levels.isEmpty() && tokens.peek().is(")")) {
      whole = endLevel(whole);
      int end = tokens.position();
      tokens.next();
      if (groupStart == level.start + 1 && groupEnd == end - 1) {
        redundantParentheses();
      }
      groupStart = level.start;
      groupEnd = end;
      level = levels.pop();
      whole = whole instanceof Operand operand ? comparison(withTail(operand)) : whole;
    }
    return whole;
  }

  /// Parses the AND or OR after a term.
  private void connect(Term term) {
    level.ands.add(negated(condition(term)));
    if (tokens.acceptKeyword("OR")) {
      endOfAnds();
    } else {
      tokens.expectKeyword("AND");
    }
    countOperator();
  }

  /// Completes the current level with `term` as its last term, and returns the result.
  private Term endLevel(Term term) {
    if (level.nots == 0 && level.ands.isEmpty() && level.ors.isEmpty()) {
      return term;
    }
    level.ands.add(negated(condition(term)));
    endOfAnds();
    return level.ors.size() == 1 ? level.ors.getFirst() : new Condition.Or(level.ors);
  }

  private void endOfAnds() {
    level.ors.add(level.ands.size() == 1 ? level.ands.getFirst() : new Condition.And(level.ands));
    level.ands.clear();
  }

  private Condition negated(Condition condition) {
    Condition negated = condition;
    for (; level.nots > 0; level.nots--) {
      negated = new Condition.Not(negated);
    }
    return negated;
  }

  /// Parses the comparison that starts with `left`. Returns `left` itself if no comparator follows.
  private Term comparison(Operand left) {
    Condition.@Nullable Comparator comparator = Condition.Comparator.of(tokens.peek());
    if (comparator != null) {
      tokens.next();
      countOperator();
      rejectMisuse(left);
      return new Condition.Comparison(comparator, left, argument());
    }
    if (tokens.acceptKeyword("BETWEEN")) {
      countOperator();
      rejectMisuse(left);
      Operand low = argument();
      tokens.expectKeyword("AND");
      return new Condition.Between(left, low, argument());
    }
    if (tokens.acceptKeyword("IN")) {
      countOperator();
      rejectMisuse(left);
      return new Condition.In(left, candidates());
    }
    return left;
  }

  private List<Operand> candidates() {
    List<Operand> candidates = new ArrayList<>();
    tokens.expect("(");
    do {
      candidates.add(argument());
    } while (tokens.accept(","));
    tokens.expect(")");
    if (candidates.size() > Limits.IN_OPERANDS_MAX) {
      throw tokens
          .kind()
          .invalid(
              "The IN operator is provided with too many operands; number of operands: "
                  + candidates.size());
    }
    return candidates;
  }

  /// Converts a term to a condition. The current token must be the one after the term.
  private Condition condition(Term term) {
    return switch (term) {
      case Condition condition -> condition;
      case Operand.Call call -> predicate(call);
      case Path _, Operand.Placeholder _, Operand.Literal _ -> throw tokens.unexpected();
    };
  }

  private Condition predicate(Operand.Call call) {
    if (call.function() == Function.SIZE) {
      misused(call);
    }
    return new Condition.Predicate(call);
  }

  private void rejectMisuse(Operand operand) {
    if (operand instanceof Operand.Call call && call.function() != Function.SIZE) {
      misused(call);
    }
  }

  private void misused(Operand.Call call) {
    errors.add(
        Category.MISUSED_FUNCTION,
        "The function is not allowed to be used this way in an expression; function: "
            + call.function().text());
  }
}
