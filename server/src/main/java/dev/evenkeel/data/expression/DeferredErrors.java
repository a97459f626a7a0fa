package dev.evenkeel.data.expression;

import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Collects errors that do not stop the parser. Keeps the first error of each category and reports
/// the most severe one at the end.
final class DeferredErrors {
  enum Category {
    PARENTHESES,
    RESERVED_WORD,
    UNKNOWN_FUNCTION,
    MISUSED_FUNCTION,
    REPEATED_CLAUSE,
    PATH_LIMIT
  }

  private final ExpressionKind kind;
  private final Map<Category, String> first = new EnumMap<>(Category.class);

  DeferredErrors(ExpressionKind kind) {
    this.kind = kind;
  }

  void add(Category category, String problem) {
    first.putIfAbsent(category, problem);
  }

  /// Throws the recorded error whose category comes first in `order`, if there is one.
  void report(Category... order) {
    for (Category category : order) {
      @Nullable String problem = first.get(category);
      if (problem != null) {
        throw kind.invalid(problem);
      }
    }
  }
}
