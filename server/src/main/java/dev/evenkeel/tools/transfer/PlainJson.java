package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Converts between items and plain JSON. Strings, numbers, Booleans, null, lists and maps use
/// their natural JSON form. The other types use DynamoDB JSON:
///
/// | Type | JSON |
/// |---|---|
/// | set | `{"SS":["a","b"]}`, `{"NS":["1","2"]}`, `{"BS":["aGk="]}` |
/// | binary | `{"B":"aGk="}` |
///
/// An item whose attributes all have type descriptors is in DynamoDB JSON. In any other item, an
/// object such as `{"S":"sold out"}` is a map, because JSON has its own strings. A map that could
/// be mistaken for a typed value is written as `{"M":{…}}`, so every value survives a round trip.
public final class PlainJson {
  private static final Set<String> TYPES =
      Set.of("S", "N", "B", "SS", "NS", "BS", "M", "L", "BOOL", "NULL");

  private static final Set<String> TYPES_IN_PLAIN_JSON = Set.of("B", "SS", "NS", "BS", "M");

  private PlainJson() {}

  /// Converts a value to plain JSON, ready for `JsonText` to write.
  public static AttributeValue of(AttributeValue value) {
    return switch (value) {
      case AttributeValue.SS _, AttributeValue.NS _, AttributeValue.BS _, AttributeValue.B _ ->
          DynamoJson.of(value);
      case AttributeValue.L(var elements) ->
          new AttributeValue.L(elements.stream().map(PlainJson::of).toList());
      case AttributeValue.M map when hasTypeDescriptor(map) -> DynamoJson.of(value);
      case AttributeValue.M map -> ofItem(map);
      default -> value;
    };
  }

  /// Whether `json` is an object whose only member is named like a type. It may still be invalid.
  static boolean hasTypeDescriptor(AttributeValue json) {
    return json instanceof AttributeValue.M(var members)
        && members.size() == 1
        && TYPES.contains(members.firstEntry().getKey());
  }

  /// Converts an item to plain JSON. Its attribute names are never treated as type descriptors.
  public static AttributeValue.M ofItem(AttributeValue.M item) {
    for (AttributeValue value : item.values().values()) {
      if (!(value instanceof AttributeValue.S || value instanceof AttributeValue.N)) {
        return withMembers(item, PlainJson::of);
      }
    }
    return item;
  }

  /// Whether the object has a type descriptor that [#of] writes.
  static boolean isTypedInPlainJson(AttributeValue json) {
    return json instanceof AttributeValue.M(var members)
        && members.size() == 1
        && TYPES_IN_PLAIN_JSON.contains(members.firstEntry().getKey());
  }

  /// Decodes a value that stands alone, in DynamoDB JSON or plain JSON.
  public static AttributeValue value(AttributeValue json) {
    AttributeValue typed = DynamoJson.value(json);
    return typed == null ? amidPlain(json) : typed;
  }

  /// Decodes an item. Most items need no conversion and are returned as they are.
  public static AttributeValue.M item(AttributeValue.M json) {
    if (isTyped(json)) {
      return withMembers(json, PlainJson::value);
    }
    return areAllPlain(json.values().values()) ? json : withMembers(json, PlainJson::amidPlain);
  }

  /// Whether an item is in DynamoDB JSON. It may still be invalid.
  static boolean isTyped(AttributeValue.M item) {
    return item.values().values().stream().allMatch(PlainJson::hasTypeDescriptor);
  }

  private static AttributeValue amidPlain(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M map -> {
        AttributeValue typed = isTypedInPlainJson(map) ? DynamoJson.value(map) : null;
        yield typed == null ? withMembers(map, PlainJson::amidPlain) : typed;
      }
      case AttributeValue.L(var elements) ->
          new AttributeValue.L(elements.stream().map(PlainJson::amidPlain).toList());
      default -> json;
    };
  }

  private static AttributeValue.M withMembers(
      AttributeValue.M map, UnaryOperator<AttributeValue> conversion) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    map.values().forEach((name, value) -> members.put(name, conversion.apply(value)));
    return new AttributeValue.M(members);
  }

  private static boolean isPlain(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M(var members) ->
          !isTypedInPlainJson(json) && areAllPlain(members.values());
      case AttributeValue.L(var elements) -> areAllPlain(elements);
      default -> true;
    };
  }

  /// Uses a loop rather than a stream, because it runs for every object in a file.
  private static boolean areAllPlain(Collection<AttributeValue> all) {
    for (AttributeValue each : all) {
      if (!isPlain(each)) {
        return false;
      }
    }
    return true;
  }
}
