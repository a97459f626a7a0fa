package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.ApiException;

/// The kinds of expression, named after their request parameters, plus PartiQL statements, which
/// compile to the same trees.
public enum ExpressionKind {
  CONDITION("ConditionExpression"),
  FILTER("FilterExpression"),
  KEY_CONDITION("KeyConditionExpression"),
  SEARCH_CONDITION("SearchConditionExpression"),
  UPDATE("UpdateExpression"),
  PROJECTION("ProjectionExpression"),
  STATEMENT("Statement");

  private final String parameter;

  ExpressionKind(String parameter) {
    this.parameter = parameter;
  }

  /// Returns the name of the request parameter.
  public String parameter() {
    return parameter;
  }

  /// Whether the word is a keyword in this kind's grammar, ignoring case.
  boolean isKeyword(String word) {
    return switch (this) {
      case CONDITION, FILTER, KEY_CONDITION, SEARCH_CONDITION ->
          isAny(word, "AND", "OR", "NOT", "BETWEEN", "IN");
      case UPDATE -> isAny(word, "SET", "REMOVE", "ADD", "DELETE");
      case PROJECTION, STATEMENT -> false;
    };
  }

  private static boolean isAny(String word, String... keywords) {
    for (String keyword : keywords) {
      if (keyword.equalsIgnoreCase(word)) {
        return true;
      }
    }
    return false;
  }

  /// Returns a validation error that names the parameter and the problem. For statements, AWS
  /// reports only the problem.
  ApiException invalid(String problem) {
    return ApiException.validation(
        this == STATEMENT ? problem : "Invalid " + parameter + ": " + problem);
  }
}
