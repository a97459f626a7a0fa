package dev.evenkeel.transfer;

import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/// Items as people write JSON: texts, numbers, truths, null, lists and maps are themselves.
///
/// | | |
/// |---|---|
/// | a set | `{"SS":["a","b"]}`, `{"NS":["1","2"]}`, `{"BS":["aGk="]}` |
/// | binary | `{"B":"aGk="}` |
///
/// That is, what JSON lacks stands in DynamoDB's form, and wherever a value has that form it is
/// read so: an item may be plain, typed, or both. A map that would be taken for it is written typed
/// as a whole, `{"M":{…}}`, so every value comes back as it was.
public final class PlainForm {
  private static final Set<String> TYPES =
      Set.of("S", "N", "B", "SS", "NS", "BS", "M", "L", "BOOL", "NULL");

  private PlainForm() {}

  /// A value as `JsonText` writes it.
  public static AttributeValue of(AttributeValue value) {
    return switch (value) {
      case AttributeValue.SS _, AttributeValue.NS _, AttributeValue.BS _, AttributeValue.B _ ->
          TypedForm.of(value);
      case AttributeValue.L(var elements) ->
          new AttributeValue.L(elements.stream().map(PlainForm::of).toList());
      case AttributeValue.M map when hasTypeDescriptor(map) -> TypedForm.of(value);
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

  /// An item, whose attributes may have any name.
  public static AttributeValue.M ofItem(AttributeValue.M item) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    item.values().forEach((name, value) -> members.put(name, of(value)));
    return new AttributeValue.M(members);
  }

  /// The value that `json` stands for.
  public static AttributeValue value(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M map -> {
        AttributeValue typed = TypedForm.value(json);
        yield typed == null ? item(map) : typed;
      }
      case AttributeValue.L(var elements) ->
          isItself(json)
              ? json
              : new AttributeValue.L(elements.stream().map(PlainForm::value).toList());
      default -> json;
    };
  }

  /// The item that `json` stands for: in a large file most are what they are already.
  public static AttributeValue.M item(AttributeValue.M json) {
    if (areThemselves(json.values().values())) {
      return json;
    }
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (Map.Entry<String, AttributeValue> member : json.values().entrySet()) {
      members.put(member.getKey(), value(member.getValue()));
    }
    return new AttributeValue.M(members);
  }

  private static boolean isItself(AttributeValue json) {
    return switch (json) {
      case AttributeValue.M(var members) ->
          TypedForm.value(json) == null && areThemselves(members.values());
      case AttributeValue.L(var elements) -> areThemselves(elements);
      default -> true;
    };
  }

  /// A loop, for it runs for every object of a file.
  private static boolean areThemselves(Collection<AttributeValue> all) {
    for (AttributeValue each : all) {
      if (!isItself(each)) {
        return false;
      }
    }
    return true;
  }
}
