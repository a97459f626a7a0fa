package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;

/// Converts to and from DynamoDB JSON, the format of requests and responses. Each value is an
/// object whose only member names the type: `{"N":"231962"}`, `{"SS":["a","b"]}`.
public final class DynamoJson {
  private DynamoJson() {}

  /// Wraps a value in its type descriptor, ready for [JsonText] to write.
  public static AttributeValue of(AttributeValue value) {
    AttributeValue content =
        switch (value) {
          case AttributeValue.N(var number) -> text(number);
          case AttributeValue.Null _ -> new AttributeValue.Bool(true);
          case AttributeValue.NS(var numbers) ->
              new AttributeValue.L(numbers.stream().map(DynamoJson::text).toList());
          case AttributeValue.L(var elements) ->
              new AttributeValue.L(elements.stream().map(DynamoJson::of).toList());
          case AttributeValue.M map -> ofItem(map);
          default -> value;
        };
    return AttributeValue.M.of(Map.of(value.type().name(), content));
  }

  /// Converts an item: each attribute gets a type descriptor, but the item itself does not.
  public static AttributeValue.M ofItem(AttributeValue.M item) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    item.values().forEach((name, value) -> members.put(name, of(value)));
    return new AttributeValue.M(members);
  }

  /// Writes the result of [#of] without building it in memory.
  public static void write(AttributeValue value, JsonGenerator out) {
    out.writeStartObject();
    out.writeName(value.type().name());
    switch (value) {
      case AttributeValue.N(var number) -> out.writeString(Numbers.text(number));
      case AttributeValue.Null _ -> out.writeBoolean(true);
      case AttributeValue.NS(var numbers) -> {
        out.writeStartArray();
        numbers.forEach(number -> out.writeString(Numbers.text(number)));
        out.writeEndArray();
      }
      case AttributeValue.L(var elements) -> {
        out.writeStartArray();
        elements.forEach(element -> write(element, out));
        out.writeEndArray();
      }
      case AttributeValue.M map -> writeItem(map, out);
      default -> JsonText.write(value, out);
    }
    out.writeEndObject();
  }

  /// Writes the result of [#ofItem] without building it in memory.
  public static void writeItem(AttributeValue.M item, JsonGenerator out) {
    out.writeStartObject();
    item.values()
        .forEach((name, value) -> {
          out.writeName(name);
          write(value, out);
        });
    out.writeEndObject();
  }

  private static AttributeValue text(BigDecimal number) {
    return new AttributeValue.S(Numbers.text(number));
  }

  /// Decodes a value from DynamoDB JSON. Returns null if `json` is not in that format.
  public static @Nullable AttributeValue value(AttributeValue json) {
    if (!(json instanceof AttributeValue.M(var members)) || members.size() != 1) {
      return null;
    }
    Map.Entry<String, AttributeValue> only = members.firstEntry();
    return value(only.getKey(), only.getValue());
  }

  private static @Nullable AttributeValue value(String type, AttributeValue content) {
    return switch (type) {
      case "S" -> content instanceof AttributeValue.S ? content : null;
      case "N" -> content instanceof AttributeValue.S(var text) ? number(text) : null;
      case "B" -> content instanceof AttributeValue.S(var text) ? binary(text) : null;
      case "BOOL" -> content instanceof AttributeValue.Bool ? content : null;
      case "NULL" ->
          content.equals(new AttributeValue.Bool(true)) ? AttributeValue.Null.INSTANCE : null;
      case "M" -> content instanceof AttributeValue.M map ? item(map) : null;
      case "L" -> {
        List<AttributeValue> elements = elements(content, DynamoJson::value);
        yield elements == null ? null : new AttributeValue.L(elements);
      }
      case "SS" -> {
        List<String> strings = set(content, text -> text);
        yield strings == null ? null : new AttributeValue.SS(strings);
      }
      case "NS" -> {
        List<BigDecimal> numbers =
            set(
                content,
                text -> number(text) instanceof AttributeValue.N(var number) ? number : null);
        yield numbers == null ? null : new AttributeValue.NS(numbers);
      }
      case "BS" -> {
        List<Bytes> all =
            set(
                content,
                text -> binary(text) instanceof AttributeValue.B(var bytes) ? bytes : null);
        yield all == null ? null : new AttributeValue.BS(all);
      }
      default -> null;
    };
  }

  /// Decodes an item from DynamoDB JSON. Returns null if any attribute is not in that format.
  public static AttributeValue.@Nullable M item(AttributeValue.M json) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (Map.Entry<String, AttributeValue> member : json.values().entrySet()) {
      AttributeValue value = value(member.getValue());
      if (value == null) {
        return null;
      }
      members.put(member.getKey(), value);
    }
    return new AttributeValue.M(members);
  }

  /// Decodes the item at the parser's current token, without building its JSON in memory. That
  /// could take a hundred times the item's size.
  ///
  /// @throws JacksonException if the text is not an item
  public static AttributeValue.M readItem(JsonParser json) {
    require(json, json.isExpectedStartObjectToken());
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      json.nextToken();
      members.put(name, read(json));
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue read(JsonParser json) {
    require(json, json.isExpectedStartObjectToken() && json.nextName() != null);
    String type = json.currentName();
    JsonToken start = json.nextToken();
    @Nullable AttributeValue value;
    if (type.equals("M")) {
      value = readItem(json);
    } else if (type.equals("L") && start == JsonToken.START_ARRAY) {
      List<AttributeValue> elements = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        elements.add(read(json));
      }
      value = new AttributeValue.L(elements);
    } else {
      value = value(type, JsonText.read(json));
    }
    require(json, value != null && json.nextToken() == JsonToken.END_OBJECT);
    return Objects.requireNonNull(value);
  }

  private static void require(JsonParser json, boolean isValid) {
    if (!isValid) {
      throw new StreamReadException(json, "malformed item");
    }
  }

  /// Decodes a Base64 string. Returns null if it is invalid.
  public static AttributeValue.@Nullable B binary(String text) {
    try {
      return text.length() % 4 == 0 ? AttributeValue.B.of(Base64.getDecoder().decode(text)) : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  /// Parses a number. Returns null if it is invalid.
  public static AttributeValue.@Nullable N number(String text) {
    try {
      return AttributeValue.N.of(text);
    } catch (ApiException _) {
      return null;
    }
  }

  private static <T> @Nullable List<T> set(
      AttributeValue content, Function<String, @Nullable T> read) {
    List<T> members =
        elements(
            content, each -> each instanceof AttributeValue.S(var text) ? read.apply(text) : null);
    return members == null || members.isEmpty() ? null : members;
  }

  private static <T> @Nullable List<T> elements(
      AttributeValue content, Function<AttributeValue, @Nullable T> read) {
    if (!(content instanceof AttributeValue.L(var elements))) {
      return null;
    }
    List<T> found = new ArrayList<>(elements.size());
    for (AttributeValue element : elements) {
      T value = read.apply(element);
      if (value == null) {
        return null;
      }
      found.add(value);
    }
    return found;
  }
}
