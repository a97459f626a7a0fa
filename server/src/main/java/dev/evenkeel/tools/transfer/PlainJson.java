package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.DynamoJson;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Converts between items and plain JSON. Strings, numbers, Booleans, null, lists and maps use
/// their natural JSON form. The other types use DynamoDB JSON:
///
/// | Type | JSON |
/// |---|---|
/// | set | `{"SS":["a","b"]}`, `{"NS":["1","2"]}`, `{"BS":["aGk="]}` |
/// | binary | `{"B":"aGk="}` |
///
/// DynamoDB JSON is recognized wherever it appears, so an item may be plain, typed or mixed. A map
/// that could be mistaken for a typed value is written as `{"M":{…}}`, so every value survives a
/// round trip.
public final class PlainJson {
  private static final Set<String> TYPES =
      Set.of("S", "N", "B", "SS", "NS", "BS", "M", "L", "BOOL", "NULL");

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
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    item.values().forEach((name, value) -> members.put(name, of(value)));
    return new AttributeValue.M(members);
  }

  /// Decodes a value from plain JSON.
  public static AttributeValue value(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M map -> {
        AttributeValue typed = DynamoJson.value(json);
        yield typed == null ? item(map) : typed;
      }
      case AttributeValue.L(var elements) ->
          isPlain(json)
              ? json
              : new AttributeValue.L(elements.stream().map(PlainJson::value).toList());
      default -> json;
    };
  }

  /// Decodes an item from plain JSON. Most items need no conversion and are returned as they are.
  public static AttributeValue.M item(AttributeValue.M json) {
    if (areAllPlain(json.values().values())) {
      return json;
    }
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (Map.Entry<String, AttributeValue> member : json.values().entrySet()) {
      members.put(member.getKey(), value(member.getValue()));
    }
    return new AttributeValue.M(members);
  }

  private static boolean isPlain(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M(var members) ->
          DynamoJson.value(json) == null && areAllPlain(members.values());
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
