package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;
import java.util.Collection;
import java.util.List;

/// Validates the conditions and updates of PartiQL statements by the same rules as expressions.
/// They contain no aliases or placeholders.
///
/// Every method throws a ValidationException with AWS's message if an operand is invalid.
public final class StatementExpressions {
  private StatementExpressions() {}

  public static Condition condition(Condition parsed) {
    return new ConditionBinder(ExpressionKind.STATEMENT, ExpressionScope.empty()).bind(parsed);
  }

  public static Update update(List<UpdateAction> parsed) {
    return new UpdateBinder(ExpressionKind.STATEMENT, ExpressionScope.empty()).bind(parsed);
  }

  /// Checks that no selected path overlaps or conflicts with another.
  public static void checkDisjoint(Collection<Path> paths) {
    PathTree<Path> tree = new PathTree<>(ExpressionKind.STATEMENT);
    paths.forEach(path -> tree.add(path, path));
    tree.check();
  }

  /// Returns the error for a predicate used as a value, or a value function used as a condition.
  public static ApiException misused(Function function) {
    return ExpressionKind.STATEMENT.invalid(
        "The function is not allowed to be used this way in an expression; function: "
            + function.text());
  }
}
