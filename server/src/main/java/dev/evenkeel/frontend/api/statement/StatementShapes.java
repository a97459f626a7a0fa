package dev.evenkeel.frontend.api.statement;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.frontend.api.wire.ItemJsonReader;
import dev.evenkeel.frontend.api.wire.Shape;
import java.util.List;
import tools.jackson.core.JsonParser;

/// Shapes shared by the PartiQL operations.
final class StatementShapes {
  static final Shape<String> STATEMENT = Shape.string(1, Limits.STATEMENT_CHARS_MAX);
  static final Shape<List<AttributeValue>> PARAMETERS =
      Shape.list(
          Shape.delegated("AttributeValue", StatementShapes::parameter), 1, Integer.MAX_VALUE);

  private StatementShapes() {}

  /// Reads a parameter value. For statements, AWS omits the trailing colon from the error about an
  /// empty number.
  private static AttributeValue parameter(JsonParser parser) {
    try {
      return ItemJsonReader.readParameter(parser);
    } catch (ApiException problem) {
      String text = String.valueOf(problem.getMessage());
      throw text.endsWith(": ")
          ? ApiException.validation(text.substring(0, text.length() - 2))
          : problem;
    }
  }
}
