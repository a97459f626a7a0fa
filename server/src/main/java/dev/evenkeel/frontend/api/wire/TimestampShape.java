package dev.evenkeel.frontend.api.wire;

import java.util.List;
import tools.jackson.core.JsonParser;

/// A timestamp in fractional epoch seconds, parsed into milliseconds.
final class TimestampShape extends Shape<Long> {
  static final TimestampShape INSTANCE = new TimestampShape();
  private static final double MILLIS = 1_000;

  private TimestampShape() {}

  @Override
  Long read(JsonParser parser, boolean element) {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> (long) (parser.getDoubleValue() * MILLIS);
      case null, default -> throw Json.unexpected(parser, "java.util.Date");
    };
  }

  @Override
  List<String> constraints() {
    return List.of();
  }

  @Override
  List<String> violated(Long value) {
    return List.of();
  }
}
