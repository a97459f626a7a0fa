package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Null-safe accessors for the parts of a response.
public final class Responses {
  private Responses() {}

  /// Returns the members of an object, or an empty map if it is missing.
  public static Map<String, AttributeValue> members(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.M(var members) ? members : Map.of();
  }

  /// Returns the elements of an array, or an empty list if it is missing.
  public static List<AttributeValue> elements(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.L(var elements) ? elements : List.of();
  }

  /// Returns the members of each object in an array, or an empty list if it is missing.
  public static List<Map<String, AttributeValue>> objects(@Nullable AttributeValue value) {
    return elements(value).stream().map(Responses::members).toList();
  }

  /// Returns a Boolean value, or false if it is missing.
  public static boolean isTrue(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.Bool(var bool) && bool;
  }

  /// Returns a string value, or an empty string if it is missing.
  public static String text(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.S(var text) ? text : "";
  }

  /// Returns an integer value, or 0 if it is missing.
  public static long number(@Nullable AttributeValue value) {
    return value instanceof AttributeValue.N(var number) ? number.longValue() : 0;
  }

  /// Decodes an item in a response from DynamoDB JSON.
  public static AttributeValue.M item(AttributeValue json) throws ClientException {
    AttributeValue.M item = json instanceof AttributeValue.M map ? DynamoJson.item(map) : null;
    if (item == null) {
      throw new ClientException(
          ClientException.UNREACHABLE, "the server returned a malformed item");
    }
    return item;
  }
}
