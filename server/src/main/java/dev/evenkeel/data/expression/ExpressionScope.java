package dev.evenkeel.data.expression;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Holds a request's ExpressionAttributeNames and ExpressionAttributeValues, and tracks which of
/// them its expressions have used. Not thread-safe.
public final class ExpressionScope {
  private static final String NAMES = "ExpressionAttributeNames";
  private static final String VALUES = "ExpressionAttributeValues";

  private final Map<String, String> names;
  private final Map<String, AttributeValue> values;
  private final Set<String> used = new HashSet<>();

  /// The placeholders whose values are nested deeper than any item.
  private final Set<String> tooDeep = new HashSet<>();

  private ExpressionScope(Map<String, String> names, Map<String, AttributeValue> values) {
    this.names = names;
    this.values = values;
    values.forEach((placeholder, value) -> {
      if (isTooDeep(value)) {
        tooDeep.add(placeholder);
      }
    });
  }

  /// Whether the value is nested deeper than any item.
  public static boolean isTooDeep(AttributeValue value) {
    return exceeds(value, Limits.NESTING_LEVELS_MAX);
  }

  /// Whether the value has more than this many levels.
  private static boolean exceeds(AttributeValue value, int levels) {
    return levels == 0
        || switch (value) {
          case AttributeValue.L list ->
              list.values().stream().anyMatch(each -> exceeds(each, levels - 1));
          case AttributeValue.M map ->
              map.values().values().stream().anyMatch(each -> exceeds(each, levels - 1));
          default -> false;
        };
  }

  /// Returns a scope with no names or values.
  public static ExpressionScope empty() {
    return new ExpressionScope(Map.of(), Map.of());
  }

  /// @param names ExpressionAttributeNames, or null if the request has none
  /// @param values ExpressionAttributeValues, or null if the request has none
  /// @throws ApiException a ValidationException if a map is empty or a key is malformed
  public static ExpressionScope of(
      @Nullable Map<String, String> names, @Nullable Map<String, AttributeValue> values) {
    checkNames(names);
    if (values != null) {
      checkKeys(VALUES, ':', values.keySet());
    }
    return new ExpressionScope(
        names == null ? Map.of() : names, values == null ? Map.of() : values);
  }

  /// Creates the scope for a request. Each parameter is null if the request omits it.
  ///
  /// @throws ApiException a ValidationException if a map is empty, a key is malformed, or the
  ///   combined size exceeds the limit
  public static ExpressionScope ofRequest(
      @Nullable Map<String, String> names, @Nullable BinaryItem values) {
    long bytes = values == null ? 0 : values.size();
    if (names != null) {
      for (Map.Entry<String, String> name : names.entrySet()) {
        bytes += name.getKey().length() + name.getValue().getBytes(UTF_8).length;
      }
    }
    if (bytes > Limits.SUBSTITUTION_BYTES_MAX) {
      boolean isMostlyValues = values != null && 2L * values.size() >= bytes;
      throw ApiException.validation((isMostlyValues ? VALUES : NAMES) + " exceeds max size");
    }
    return of(names, values == null ? null : values.toMap());
  }

  /// @param names ExpressionAttributeNames, or null if the request has none
  /// @throws ApiException a ValidationException if the map or a name is empty, or a key is
  ///   malformed
  public static void checkNames(@Nullable Map<String, String> names) {
    if (names != null) {
      checkKeys(NAMES, '#', names.keySet());
      if (names.containsValue("")) {
        throw emptyName(names);
      }
    }
  }

  private static ApiException emptyName(Map<String, String> names) {
    String key =
        names.keySet().stream()
            .filter(each -> "".equals(names.get(each)))
            .findFirst()
            .orElseThrow();
    return ApiException.validation(
        NAMES + " contains invalid value: Empty attribute name for key " + key);
  }

  /// @param key a key in ExpressionAttributeValues, which is validated before its value
  /// @throws ApiException a ValidationException if the key is malformed
  public static void checkValueKey(String key) {
    checkKey(VALUES, ':', key);
  }

  /// Checks that every name and value was used. Call this after parsing all of the request's
  /// expressions.
  ///
  /// @throws ApiException a ValidationException if a name or value is unused
  public void checkAllUsed() {
    if (used.size() == names.size() + values.size()) {
      return;
    }
    checkUsed(NAMES, names.keySet());
    checkUsed(VALUES, values.keySet());
  }

  String name(ExpressionKind kind, String alias) {
    @Nullable String name = names.get(alias);
    if (name == null) {
      throw kind.invalid(
          "An expression attribute name used in the document path is not defined; attribute name: "
              + alias);
    }
    used.add(alias);
    return name;
  }

  AttributeValue value(ExpressionKind kind, String placeholder) {
    @Nullable AttributeValue value = values.get(placeholder);
    if (value == null) {
      throw kind.invalid(
          "An expression attribute value used in expression is not defined; attribute value: "
              + placeholder);
    }
    if (tooDeep.contains(placeholder)) {
      throw ApiException.nestedTooDeeply();
    }
    used.add(placeholder);
    return value;
  }

  /// Whether the placeholder's value is nested deeper than any item. If so, marks it as used.
  boolean useIfTooDeep(String placeholder) {
    if (!tooDeep.contains(placeholder)) {
      return false;
    }
    used.add(placeholder);
    return true;
  }

  private void checkUsed(String parameter, Set<String> keys) {
    List<String> unused = new ArrayList<>();
    for (String key : keys) {
      if (!used.contains(key)) {
        unused.add(key);
      }
    }
    if (!unused.isEmpty()) {
      throw ApiException.validation(
          "Value provided in "
              + parameter
              + " unused in expressions: keys: {"
              + String.join(", ", unused)
              + "}");
    }
  }

  private static void checkKeys(String parameter, char mark, Set<String> keys) {
    if (keys.isEmpty()) {
      throw ApiException.validation(parameter + " must not be empty");
    }
    keys.forEach(key -> checkKey(parameter, mark, key));
  }

  private static void checkKey(String parameter, char mark, String key) {
    // Valid keys are ASCII, so the length in characters equals the length in bytes.
    if (key.length() > Limits.PLACEHOLDER_BYTES_MAX) {
      throw ApiException.validation(
          parameter
              + " contains invalid key: The expression attribute map contains a key that is too long; size of key: "
              + key.getBytes(UTF_8).length);
    }
    if (!isKey(mark, key)) {
      throw ApiException.validation(
          parameter + " contains invalid key: Syntax error; key: \"" + key + "\"");
    }
  }

  private static boolean isKey(char mark, String key) {
    if (key.length() < 2 || key.charAt(0) != mark) {
      return false;
    }
    for (int i = 1; i < key.length(); i++) {
      if (!Lexer.isWordPart(key.charAt(i))) {
        return false;
      }
    }
    return true;
  }
}
