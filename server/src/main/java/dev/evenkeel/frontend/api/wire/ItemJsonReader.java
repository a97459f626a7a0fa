package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.expression.ExpressionScope;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Parses JSON items directly into their stored form, in one pass and without an intermediate tree.
public final class ItemJsonReader {
  private static final String NO_TYPE =
      "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes";
  private static final String TWO_TYPES =
      "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the"
          + " supported datatypes";

  /// The attribute name of a temporary item that wraps a single value.
  private static final String ONLY = "value";

  private static final String INVALID = "One or more parameter values were invalid: ";

  /// The JSON nesting depth at which the parser of AWS's newer layer fails.
  private static final int EXTREME_NESTING = 128;

  private ItemJsonReader() {}

  /// Reads a map of attribute values. The parser must be at its first token.
  public static BinaryItem read(JsonParser parser) {
    ValidatingItemWriter item = new ValidatingItemWriter();
    expectMap(parser);
    for (@Nullable String name = parser.nextName(); name != null; name = parser.nextName()) {
      parser.nextToken();
      item.attribute(name);
      value(parser, item);
    }
    return item.finish();
  }

  /// A key, with its numbers as spelled in the request.
  public record WrittenKey(BinaryItem key, List<String> numbers) {}

  /// Reads a key and records the spelling of its numbers.
  public static WrittenKey readWritten(JsonParser parser) {
    List<String> numbers = new ArrayList<>();
    ValidatingItemWriter key = new ValidatingItemWriter(numbers);
    map(parser, key);
    return new WrittenKey(key.finish(), numbers);
  }

  /// Reads ExpressionAttributeValues, whose names are value placeholders.
  public static BinaryItem readSubstitutions(JsonParser parser) {
    ValidatingItemWriter item = ValidatingItemWriter.forSubstitutions();
    expectMap(parser);
    for (@Nullable String key = parser.nextName(); key != null; key = parser.nextName()) {
      parser.nextToken();
      try {
        ExpressionScope.checkValueKey(key);
      } catch (ApiException malformed) {
        item.reject(malformed);
      }
      boolean isFirstProblem = !item.hasProblem();
      item.name(key);
      value(parser, item);
      if (isFirstProblem && item.hasProblem()) {
        item.explainIfIrregular(
            "ExpressionAttributeValues contains invalid value: ", " for key " + key);
      }
    }
    return reserveDecoded(item.finish(), parser);
  }

  private static BinaryItem reserveDecoded(BinaryItem item, JsonParser parser) {
    ParserMemory.of(parser).add(item.decodedBytes());
    return item;
  }

  /// Reads an ExclusiveStartKey.
  public static BinaryItem readStartKey(JsonParser parser) {
    ValidatingItemWriter item = new ValidatingItemWriter();
    map(parser, item);
    item.explainIfIrregular("The provided starting key is invalid: ", "");
    return item.finish();
  }

  /// Reads one attribute value. The parser must be at its first token.
  public static AttributeValue readValue(JsonParser parser) {
    return single(parser, new ValidatingItemWriter());
  }

  /// Reads one element of a vector, at a fraction of the cost of [#readValue]. Returns NaN for any
  /// value that is not a number.
  public static float readFloat(JsonParser parser) {
    @Nullable String type = isNull(parser) ? null : nextType(parser);
    if (type == null) {
      throw ApiException.complete(NO_TYPE);
    }
    float number = Float.NaN;
    if (type.equals("N")) {
      number = Numbers.parse(string(parser)).floatValue();
    } else {
      parser.skipChildren();
    }
    if (nextType(parser) != null) {
      throw ApiException.complete(TWO_TYPES);
    }
    return number;
  }

  /// Reads one parameter of a PartiQL statement.
  public static AttributeValue readParameter(JsonParser parser) {
    return single(parser, ValidatingItemWriter.forParameter());
  }

  private static AttributeValue single(JsonParser parser, ValidatingItemWriter item) {
    item.name(ONLY);
    value(parser, item);
    AttributeValue value = reserveDecoded(item.finish(), parser).get(ONLY);
    if (value == null) {
      throw new IllegalStateException("the value just written is missing");
    }
    return value;
  }

  private static void map(JsonParser parser, ValidatingItemWriter item) {
    expectMap(parser);
    for (@Nullable String name = parser.nextName(); name != null; name = parser.nextName()) {
      parser.nextToken();
      item.name(name);
      value(parser, item);
    }
  }

  private static void value(JsonParser parser, ValidatingItemWriter item) {
    @Nullable String type = isNull(parser) ? null : nextType(parser);
    if (type == null) {
      item.rejectIrregular(NO_TYPE);
      return;
    }
    if (item.hasProblem() && parser.streamReadContext().getNestingDepth() >= EXTREME_NESTING) {
      item.onExtremeNesting();
    }
    typed(type, parser, item);
    for (type = nextType(parser); type != null; type = nextType(parser)) {
      item.rejectIrregular(TWO_TYPES);
      typed(type, parser, item);
    }
  }

  private static void typed(String type, JsonParser parser, ValidatingItemWriter item) {
    switch (type) {
      case "S" -> item.string(string(parser));
      case "N" -> item.number(string(parser));
      case "B" -> item.binary(blob(parser));
      case "BOOL" -> item.bool(bool(parser));
      case "NULL" -> item.nul(bool(parser));
      case "SS" ->
          item.strings(
              elements(
                  parser,
                  ItemJsonReader::string,
                  item,
                  "An string set may not have a null string as a member"));
      case "NS" ->
          item.numbers(
              elements(parser, ItemJsonReader::string, item, "Numeric sets may not contain null"));
      case "BS" ->
          item.binaries(
              elements(
                  parser,
                  ItemJsonReader::blob,
                  item,
                  "Binary sets may not contain null or empty values"));
      case "L" -> list(parser, item);
      default -> {
        item.startMap();
        map(parser, item);
        item.end();
      }
    }
    // The item, and its copy in a message.
    ParserMemory.of(parser).add(2L * item.takeGrowth());
  }

  /// Advances to the value of the object's next known type descriptor and returns the descriptor,
  /// or null at the end of the object.
  private static @Nullable String nextType(JsonParser parser) {
    for (@Nullable String name = parser.nextName(); name != null; name = parser.nextName()) {
      JsonToken token = parser.nextToken();
      if (token == JsonToken.VALUE_NULL) {
        continue;
      }
      switch (name) {
        case "S", "N", "B", "SS", "NS", "BS", "M", "L", "NULL", "BOOL" -> {
          return name;
        }
        default -> parser.skipChildren();
      }
    }
    return null;
  }

  private static void list(JsonParser parser, ValidatingItemWriter item) {
    expectArray(parser);
    item.startList();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      value(parser, item);
    }
    item.end();
  }

  /// @param ifNull the error for a null element
  private static <T> List<T> elements(
      JsonParser parser,
      Function<JsonParser, T> element,
      ValidatingItemWriter item,
      String ifNull) {
    expectArray(parser);
    List<T> elements = new ArrayList<>();
    Reservation memory = ParserMemory.of(parser);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.currentToken() == JsonToken.VALUE_NULL) {
        item.rejectIrregular(INVALID + ifNull);
      } else {
        memory.add(ParserMemory.ELEMENT_BYTES);
        elements.add(element.apply(parser));
      }
    }
    // The next set can reuse this memory.
    memory.add((long) -ParserMemory.ELEMENT_BYTES * elements.size());
    return elements;
  }

  private static String text(JsonParser parser, String javaClass) {
    if (parser.currentToken() != JsonToken.VALUE_STRING) {
      throw Json.unexpected(parser, javaClass);
    }
    return parser.getString();
  }

  private static String string(JsonParser parser) {
    return text(parser, "java.lang.String");
  }

  private static boolean bool(JsonParser parser) {
    return BooleanShape.INSTANCE.read(parser, false);
  }

  private static byte[] blob(JsonParser parser) {
    return Blobs.read(text(parser, "java.nio.ByteBuffer"));
  }

  /// Whether the attribute value is JSON null.
  private static boolean isNull(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> false;
      case VALUE_NULL -> true;
      case START_ARRAY -> throw Json.unexpectedList();
      case null, default -> throw Json.unexpectedScalar(true);
    };
  }

  private static void expectMap(JsonParser parser) {
    switch (parser.currentToken()) {
      case START_OBJECT -> {}
      case START_ARRAY -> throw Json.unexpectedList();
      case null, default -> throw Json.unexpectedScalar(false);
    }
  }

  private static void expectArray(JsonParser parser) {
    switch (parser.currentToken()) {
      case START_ARRAY -> {}
      case START_OBJECT -> throw Json.unexpectedStructure();
      case null, default -> throw Json.unexpectedScalar(false);
    }
  }
}
