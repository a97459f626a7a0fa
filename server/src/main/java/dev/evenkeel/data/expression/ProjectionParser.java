package dev.evenkeel.data.expression;

import dev.evenkeel.data.expression.DeferredErrors.Category;
import java.util.ArrayList;
import java.util.List;

/// Parses projection expressions, which are comma-separated document paths.
final class ProjectionParser extends OperandParser {
  private ProjectionParser(String text) {
    super(ExpressionKind.PROJECTION, text);
  }

  /// Returns the unbound paths in expression order.
  static List<Path> parse(String text) {
    ProjectionParser parser = new ProjectionParser(text);
    List<Path> paths = new ArrayList<>();
    do {
      paths.add(parser.path());
    } while (parser.tokens.accept(","));
    parser.tokens.expectEnd();
    parser.errors.report(Category.RESERVED_WORD, Category.PATH_LIMIT);
    return List.copyOf(paths);
  }

  @Override
  Operand argument() {
    throw tokens.unexpected();
  }
}
