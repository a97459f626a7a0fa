package dev.evenkeel.api.statement;

import dev.evenkeel.api.wire.ItemJson;
import dev.evenkeel.api.wire.Shape;
import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Limits;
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
      return ItemJson.readValue(parser);
    } catch (ApiException problem) {
      String text = String.valueOf(problem.getMessage());
      throw text.endsWith(": ")
          ? ApiException.validation(text.substring(0, text.length() - 2))
          : problem;
    }
  }
}
