package dev.evenkeel.data.text;

import dev.evenkeel.platform.text.JsonParsers;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/// Converts a small JSON document to and from a tree of `Map`, `List`, `String`, `BigDecimal`,
/// `Boolean` and null. A tree that is written may also contain other numbers, and [JsonRecords].
public final class JsonTree {
  private static final int NESTING_MAX = 20;
  private static final JsonParsers PARSERS =
      new JsonParsers(options ->
          options
              .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxNestingDepth(NESTING_MAX).build()));
  private static final JsonFactory GENERATORS = new JsonFactory();

  private JsonTree() {}

  /// @throws JacksonException if the text is invalid JSON, has a duplicate member or is nested too
  ///   deeply
  public static @Nullable Object read(String text) {
    try (JsonParser parser = PARSERS.open(text)) {
      @Nullable JsonToken first = parser.nextToken();
      if (first == null) {
        throw new StreamReadException(parser, "no value");
      }
      @Nullable Object value = value(parser);
      if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "more than one value");
      }
      return value;
    }
  }

  /// Serializes a value without whitespace.
  public static String write(@Nullable Object value) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = GENERATORS.createGenerator(ObjectWriteContext.empty(), text)) {
      write(value, generator);
    }
    return text.toString();
  }

  /// Reads the value that starts at the parser's current token.
  public static @Nullable Object value(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (@Nullable String name = parser.nextName(); name != null; name = parser.nextName()) {
          parser.nextToken();
          members.put(name, value(parser));
        }
        yield members;
      }
      case START_ARRAY -> {
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          elements.add(value(parser));
        }
        yield elements;
      }
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case null, default -> null;
    };
  }

  private static BigDecimal number(JsonParser parser) {
    try {
      return parser.getDecimalValue();
    } catch (NumberFormatException e) {
      throw new StreamReadException(parser, "a number is out of range", e);
    }
  }

  public static void write(@Nullable Object value, JsonGenerator out) {
    switch (value) {
      case Record record -> write(JsonRecords.members(record), out);
      case Map<?, ?> members -> {
        out.writeStartObject();
        members.forEach((name, member) -> {
          out.writeName(String.valueOf(name));
          write(member, out);
        });
        out.writeEndObject();
      }
      case List<?> elements -> {
        out.writeStartArray();
        elements.forEach(element -> write(element, out));
        out.writeEndArray();
      }
      case String text -> out.writeString(text);
      case Number number -> out.writeNumber(number.toString());
      case Boolean bool -> out.writeBoolean(bool);
      case null -> out.writeNull();
      default -> throw new IllegalArgumentException("cannot write " + value.getClass());
    }
  }
}
