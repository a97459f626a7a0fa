package dev.evenkeel.frontend.api.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.platform.text.JsonParsers;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/// Creates JSON parsers and generators with this server's limits, and builds serialization errors.
/// The messages were recorded from AWS, so they mention the Java types of AWS's implementation.
public final class Json {
  /// The maximum nesting of arrays and objects in a body. A 32-level attribute value needs about
  /// 70. Deeper values must still parse, so that they get the same error as on AWS.
  public static final int NESTING_MAX = 500;

  private static final int NUMBER_CHARS_MAX = 1_000;

  private static final JsonParsers PARSERS =
      new JsonParsers(options ->
          options.streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(NESTING_MAX)
                  .maxNumberLength(NUMBER_CHARS_MAX)
                  .maxNameLength(Limits.BODY_BYTES_MAX)
                  .maxStringLength(Limits.BODY_BYTES_MAX)
                  .build()));
  private static final JsonFactory GENERATORS = new JsonFactory();

  private Json() {}

  /// Returns a parser positioned before the first token.
  ///
  /// @throws ApiException a SerializationException if the body is not valid UTF-8
  public static JsonParser parser(byte[] body) {
    if (!UnicodeText.isWellFormed(body)) {
      throw malformed();
    }
    return open(body, ObjectReadContext.empty());
  }

  /// Like [#parser], but for a request. JavaScript programs often cut a string in the middle of a
  /// surrogate pair. AWS accepts such a string, so the remaining half becomes `?`.
  static JsonParser requestParser(byte[] body, ObjectReadContext context) {
    if (UnicodeText.isWellFormed(body)) {
      return open(body, context);
    }
    byte[] repaired = UnicodeText.withoutUnpairedSurrogates(body);
    if (!UnicodeText.isWellFormed(repaired)) {
      throw malformed();
    }
    return open(repaired, context);
  }

  private static JsonParser open(byte[] body, ObjectReadContext context) {
    if (looksLikeUtf16(body)) {
      throw malformed();
    }
    return PARSERS.open(context, body, 0, body.length);
  }

  static JsonGenerator generator(OutputStream out) {
    return GENERATORS.createGenerator(ObjectWriteContext.empty(), out, JsonEncoding.UTF8);
  }

  /// Extracts a member from an already parsed body, as compact JSON.
  static String member(byte[] body, String name) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try (JsonParser parser = parserAt(body, name);
        JsonGenerator out = generator(text)) {
      out.copyCurrentStructure(parser);
    }
    return text.toString(UTF_8);
  }

  /// Returns the error of AWS's newer parser for a required member that is null or missing.
  static ApiException missingField(byte[] body, Member<?> member) {
    try (JsonParser parser = parserAt(body, member.name())) {
      var token = parser.currentTokenLocation();
      String place =
          " at line "
              + token.getLineNr()
              + " column "
              + (token.getColumnNr() + parser.getString().length() - 1);
      String type =
          switch (member.shape()) {
            case ListShape<?> _ -> "a sequence";
            case NumberShape<?> _ -> "i32";
            default -> "a string";
          };
      return parser.currentToken() == JsonToken.VALUE_NULL
          ? ApiException.serialization("invalid type: null, expected " + type + place)
          : ApiException.validation("missing field `" + member.name() + "`" + place);
    }
  }

  /// Returns a parser at the value of a member of an already parsed body, or at the body's closing
  /// brace if it has no such member.
  private static JsonParser parserAt(byte[] body, String name) {
    JsonParser parser = requestParser(body, ObjectReadContext.empty());
    parser.nextToken();
    for (@Nullable String at = parser.nextName(); at != null; at = parser.nextName()) {
      parser.nextToken();
      if (at.equals(name)) {
        break;
      }
      parser.skipChildren();
    }
    return parser;
  }

  /// Returns the error for invalid JSON. As on AWS, it has no message.
  static ApiException malformed() {
    return ApiException.of(ApiException.Kind.SERIALIZATION, null);
  }

  /// Returns the error for valid JSON at which the parser has reached one of its limits.
  static ApiException beyondLimits(JsonParser parser) {
    return parser.streamReadContext().getNestingDepth() >= NESTING_MAX
        ? ApiException.nestedTooDeeply()
        : ApiException.serialization("A number has more than " + NUMBER_CHARS_MAX + " digits");
  }

  static ApiException duplicate(String name) {
    return ApiException.serialization("Duplicate member: " + name);
  }

  static ApiException unexpectedStructure() {
    return ApiException.serialization("Start of structure or map found where not expected");
  }

  /// Returns the error for a list where another type was expected. As on AWS, it has no message.
  static ApiException unexpectedList() {
    return ApiException.of(ApiException.Kind.SERIALIZATION, null);
  }

  /// Returns the error for a scalar where a list, map or structure was expected.
  static ApiException unexpectedScalar(boolean element) {
    return ApiException.serialization(
        element ? "Unexpected value type in payload" : "Unexpected field type");
  }

  /// Returns the error for a token that cannot be converted to this scalar Java type.
  static ApiException unexpected(JsonParser parser, String javaClass) {
    String simple = javaClass.substring(javaClass.lastIndexOf('.') + 1);
    return switch (parser.currentToken()) {
      case START_OBJECT -> unexpectedStructure();
      case START_ARRAY -> unexpectedList();
      case VALUE_STRING -> converted("STRING_VALUE", simple);
      case VALUE_NUMBER_INT -> converted("NUMBER_VALUE", simple);
      case VALUE_NUMBER_FLOAT -> converted("DECIMAL_VALUE", simple);
      case VALUE_TRUE -> converted("TRUE_VALUE", simple);
      case VALUE_FALSE -> converted("FALSE_VALUE", simple);
      case null, default -> malformed();
    };
  }

  /// Converts a member name to the form used in error messages: `TableName` becomes `tableName`.
  static String lowerCamel(@Nullable String name) {
    if (name == null || name.isEmpty()) {
      return "";
    }
    return Character.toLowerCase(name.charAt(0)) + name.substring(1);
  }

  private static ApiException converted(String token, String simple) {
    return ApiException.serialization(token + " cannot be converted to " + simple);
  }

  /// Detects UTF-16 and UTF-32 by their zero bytes or byte order marks. The parser would accept
  /// them, but the protocol allows only UTF-8.
  private static boolean looksLikeUtf16(byte[] body) {
    if (body.length < 2) {
      return false;
    }
    int first = body[0] & 0xff;
    int second = body[1] & 0xff;
    boolean mark = (first == 0xfe && second == 0xff) || (first == 0xff && second == 0xfe);
    return mark || first == 0 || second == 0;
  }
}
