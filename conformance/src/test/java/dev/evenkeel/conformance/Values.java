package dev.evenkeel.conformance;

import java.util.LinkedHashMap;
import java.util.Map;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/// Shorthand factories for attribute values.
public final class Values {
  private Values() {}

  public static AttributeValue s(String text) {
    return AttributeValue.fromS(text);
  }

  public static AttributeValue n(String number) {
    return AttributeValue.fromN(number);
  }

  public static AttributeValue n(long number) {
    return AttributeValue.fromN(Long.toString(number));
  }

  /// Returns an attribute's value, failing the test if it is missing.
  public static AttributeValue get(Map<String, AttributeValue> item, String name) {
    AttributeValue value = item.get(name);
    if (value == null) {
      throw new AssertionError("no " + name + " in " + item);
    }
    return value;
  }

  /// Builds an item from alternating names and values. Strings become S values and integers become
  /// N values.
  public static Map<String, AttributeValue> item(Object... namesAndValues) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      item.put((String) namesAndValues[i], value(namesAndValues[i + 1]));
    }
    return item;
  }

  private static AttributeValue value(Object value) {
    return switch (value) {
      case AttributeValue given -> given;
      case String text -> s(text);
      case Integer number -> n(number);
      case Long number -> n(number);
      default -> throw new IllegalArgumentException("no short form of " + value.getClass());
    };
  }
}
