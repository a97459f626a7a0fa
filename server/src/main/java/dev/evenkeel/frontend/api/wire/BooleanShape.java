package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.List;
import tools.jackson.core.JsonParser;

/// A Boolean value. As on AWS, it may be quoted.
final class BooleanShape extends Shape<Boolean> {
  static final BooleanShape INSTANCE = new BooleanShape();

  private BooleanShape() {}

  @Override
  Boolean read(JsonParser parser, boolean element) {
    return switch (parser.currentToken()) {
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_STRING ->
          switch (parser.getString()) {
            case "true" -> true;
            case "false" -> false;
            default -> throw ApiException.serialization("Unexpected token received from parser");
          };
      case null, default -> throw Json.unexpected(parser, "java.lang.Boolean");
    };
  }

  @Override
  List<String> constraints() {
    return List.of();
  }

  @Override
  List<String> violated(Boolean value) {
    return List.of();
  }
}
