package dev.evenkeel.data.expression;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import java.util.Base64;

/// Formats a scalar value as in AWS's error messages: `{S:abc}`.
final class ValueText {
  private ValueText() {}

  static String of(AttributeValue value) {
    return "{" + value.type() + ":" + content(value) + "}";
  }

  private static String content(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(String text) -> text;
      case AttributeValue.N number -> Numbers.text(number.value());
      case AttributeValue.B bytes -> Base64.getEncoder().encodeToString(bytes.value().array());
      case AttributeValue.Bool(boolean bool) -> Boolean.toString(bool);
      case AttributeValue.Null _ -> "true";
      default -> value.toString();
    };
  }
}
