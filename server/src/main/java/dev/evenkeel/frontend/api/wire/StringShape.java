package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.model.ApiException;
import java.util.List;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// A string constrained by a length range, the name pattern or a set of enum values.
public final class StringShape extends Shape<String> {
  /// The only pattern that shapes enforce.
  static final String NAME_PATTERN = "[a-zA-Z0-9_.-]+";

  final int min;
  final int max;
  final boolean name;
  final List<String> values;
  private final String valuesConstraint;

  StringShape(int min, int max, boolean name, List<String> values) {
    this.min = min;
    this.max = max;
    this.name = name;
    this.values = values;
    this.valuesConstraint = ApiException.enumConstraint(values);
  }

  @Override
  String read(JsonParser parser, boolean element) {
    String text = text(parser);
    ParserMemory.of(parser).add(2L * text.length());
    return text;
  }

  @Override
  List<String> constraints() {
    if (!values.isEmpty()) {
      return List.of(valuesConstraint);
    }
    List<String> constraints = Violations.lengthBetween(min, max);
    if (name) {
      constraints.add(patternConstraint());
    }
    return constraints;
  }

  @Override
  List<String> violated(String value) {
    if (!values.isEmpty()) {
      return values.contains(value) ? List.of() : List.of(valuesConstraint);
    }
    List<String> ofLength =
        min == 0 && value.length() <= max
            ? List.of()
            : Violations.ofLength(value.codePointCount(0, value.length()), min, max);
    return name ? withPattern(ofLength, value) : ofLength;
  }

  /// Returns the constraints that a name violates: first its length, then the pattern.
  static List<String> withPattern(List<String> ofLength, String name) {
    if (isName(name)) {
      return ofLength;
    }
    return ofLength.isEmpty()
        ? List.of(patternConstraint())
        : List.of(ofLength.getFirst(), patternConstraint());
  }

  static String text(JsonParser parser) {
    if (parser.currentToken() != JsonToken.VALUE_STRING) {
      throw Json.unexpected(parser, "java.lang.String");
    }
    return parser.getString();
  }

  static String patternConstraint() {
    return "Member must satisfy regular expression pattern: " + NAME_PATTERN;
  }

  /// Whether the value is non-empty and contains only characters that are valid in names.
  static boolean isName(String value) {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      boolean letterOrDigit =
          (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (!letterOrDigit && c != '_' && c != '.' && c != '-') {
        return false;
      }
    }
    return !value.isEmpty();
  }
}
