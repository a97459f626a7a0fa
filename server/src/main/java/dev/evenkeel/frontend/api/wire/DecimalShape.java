package dev.evenkeel.frontend.api.wire;

import java.util.List;
import tools.jackson.core.JsonParser;

/// A floating-point number, read as a double.
final class DecimalShape extends Shape<Double> {
  static final DecimalShape INSTANCE = new DecimalShape();

  private DecimalShape() {}

  @Override
  Double read(JsonParser parser, boolean element) {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      case null, default -> throw Json.unexpected(parser, "java.lang.Double");
    };
  }

  @Override
  List<String> constraints() {
    return List.of();
  }

  @Override
  List<String> violated(Double value) {
    return List.of();
  }
}
