package dev.evenkeel.tools.client;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.JsonParsers;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/// Converts between plain JSON and attribute values without interpreting type descriptors. Objects
/// become maps, arrays become lists, and numbers keep their full precision.
public final class JsonText {
  /// Larger than any response or item.
  private static final int CHARS_MAX = 64 * 1024 * 1024;

  private static final JsonParsers PARSERS =
      new JsonParsers(options ->
          options.streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(CHARS_MAX)
                  .maxNameLength(CHARS_MAX)
                  .build()));
  private static final JsonFactory GENERATORS =
      JsonFactory.builder().rootValueSeparator("").build();

  private static final Pattern PARSER_ADVICE =
      Pattern.compile("(: enable `|: maybe a |: was expecting \\(| \\((?!')).*", Pattern.DOTALL);

  private JsonText() {}

  /// Parses a string that contains exactly one JSON value.
  ///
  /// @throws SyntaxException if the JSON is invalid; the message includes the line and column
  public static AttributeValue parse(String text) throws SyntaxException {
    return parse(text, 1);
  }

  /// Parses a part of a file.
  ///
  /// @param firstLine the line of the file on which `text` starts
  public static AttributeValue parse(String text, long firstLine) throws SyntaxException {
    try {
      return readSingleValue(PARSERS.open(text));
    } catch (JacksonException e) {
      throw new SyntaxException(problem(e, text) + location(e.getLocation(), firstLine));
    }
  }

  /// Parses UTF-8 bytes that contain exactly one JSON value.
  public static AttributeValue parse(byte[] text) throws SyntaxException {
    try {
      return readSingleValue(PARSERS.open(text));
    } catch (JacksonException e) {
      throw new SyntaxException(problem(e, "") + location(e.getLocation(), 1));
    }
  }

  private static AttributeValue readSingleValue(JsonParser json) throws SyntaxException {
    try (json) {
      if (json.nextToken() == null) {
        throw new SyntaxException("invalid JSON: the input is empty");
      }
      AttributeValue value = read(json);
      if (json.nextToken() != null) {
        throw new InvalidValue(json, "unexpected content after the JSON value");
      }
      return value;
    }
  }

  /// Reads the value that starts at the parser's current token.
  static AttributeValue read(JsonParser json) {
    return switch (json.currentToken()) {
      case START_OBJECT -> members(json);
      case START_ARRAY -> {
        List<AttributeValue> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
          elements.add(read(json));
        }
        yield new AttributeValue.L(elements);
      }
      case VALUE_STRING -> new AttributeValue.S(json.getString());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(json);
      case VALUE_TRUE -> new AttributeValue.Bool(true);
      case VALUE_FALSE -> new AttributeValue.Bool(false);
      case VALUE_NULL -> AttributeValue.Null.INSTANCE;
      default -> throw new InvalidValue(json, "expected a JSON value");
    };
  }

  private static AttributeValue members(JsonParser json) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String name = json.currentName();
      json.nextToken();
      if (members.put(name, read(json)) != null) {
        throw new InvalidValue(json, "duplicate member \"" + name + "\"");
      }
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue number(JsonParser json) {
    try {
      return AttributeValue.N.of(json.getString());
    } catch (ApiException e) {
      throw new InvalidValue(json, String.valueOf(e.getMessage()));
    }
  }

  /// Well-formed JSON that does not represent exactly one value.
  private static final class InvalidValue extends StreamReadException {
    private static final long serialVersionUID = 1L;

    InvalidValue(JsonParser json, String problem) {
      super(json, problem, json.currentLocation());
    }
  }

  /// Describes a parser error without the parser's Java names and configuration advice.
  private static String problem(JacksonException e, String text) {
    if (e instanceof InvalidValue) {
      return e.getOriginalMessage();
    }
    long at = e.getLocation() == null ? -1 : e.getLocation().getCharOffset();
    if (at > 0
        && at < text.length()
        && "]}".indexOf(text.charAt((int) at)) >= 0
        && text.substring(0, (int) at).stripTrailing().endsWith(",")) {
      return "invalid JSON: trailing comma before " + text.charAt((int) at);
    }
    String message = e.getOriginalMessage().replaceAll(" \\(code \\d+[^)]*\\)", "");
    return "invalid JSON: " + PARSER_ADVICE.matcher(message).replaceFirst("");
  }

  private static String location(TokenStreamLocation at, long firstLine) {
    return at == null || at.getLineNr() < 1
        ? ""
        : " (line " + (firstLine - 1 + at.getLineNr()) + ", column " + at.getColumnNr() + ")";
  }

  /// Serializes a value as compact JSON; see [#write].
  public static byte[] bytes(AttributeValue value) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonGenerator out = generator(text)) {
      write(value, out);
    }
    return text.toByteArray();
  }

  /// Like [#bytes], but returns a string.
  public static String text(AttributeValue value) {
    return new String(bytes(value), StandardCharsets.UTF_8);
  }

  /// Builds an object from alternating names and values. A value is a string, a whole number, a
  /// Boolean, a list of values or an attribute value.
  public static AttributeValue.M object(Object... namesAndValues) {
    SequencedMap<String, AttributeValue> members = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      members.put((String) namesAndValues[i], value(namesAndValues[i + 1]));
    }
    return new AttributeValue.M(members);
  }

  private static AttributeValue value(Object value) {
    return switch (value) {
      case String text -> new AttributeValue.S(text);
      case Number number -> AttributeValue.N.of(number.longValue());
      case Boolean bool -> new AttributeValue.Bool(bool);
      case List<?> elements ->
          new AttributeValue.L(elements.stream().map(JsonText::value).toList());
      default -> (AttributeValue) value;
    };
  }

  /// Returns a generator that writes UTF-8.
  public static JsonGenerator generator(OutputStream out) {
    return GENERATORS.createGenerator(ObjectWriteContext.empty(), out, JsonEncoding.UTF8);
  }

  /// Writes a value as plain JSON. Sets become arrays and binary values become Base64 strings.
  public static void write(AttributeValue value, JsonGenerator out) {
    switch (value) {
      case AttributeValue.S(var text) -> out.writeString(text);
      case AttributeValue.N(var number) -> write(number, out);
      case AttributeValue.B(var bytes) -> out.writeString(base64(bytes));
      case AttributeValue.Bool(var bool) -> out.writeBoolean(bool);
      case AttributeValue.Null _ -> out.writeNull();
      case AttributeValue.SS(var strings) -> array(strings, out::writeString, out);
      case AttributeValue.NS(var numbers) -> array(numbers, number -> write(number, out), out);
      case AttributeValue.BS(var all) -> array(all, bytes -> out.writeString(base64(bytes)), out);
      case AttributeValue.L(var elements) -> array(elements, element -> write(element, out), out);
      case AttributeValue.M(var members) -> {
        out.writeStartObject();
        members.forEach((name, member) -> {
          out.writeName(name);
          write(member, out);
        });
        out.writeEndObject();
      }
    }
  }

  private static void write(BigDecimal number, JsonGenerator out) {
    out.writeNumber(Numbers.text(number));
  }

  private static <T> void array(List<T> elements, Consumer<T> write, JsonGenerator out) {
    out.writeStartArray();
    elements.forEach(write);
    out.writeEndArray();
  }

  /// Encodes bytes in Base64, as JSON requires.
  public static String base64(AttributeValue.Bytes bytes) {
    return Base64.getEncoder().encodeToString(bytes.array());
  }
}
