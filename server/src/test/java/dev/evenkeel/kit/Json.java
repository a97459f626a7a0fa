package dev.evenkeel.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/// Writes and reads the JSON of tests.
public final class Json {
  private static final JsonFactory FACTORY = new JsonFactory();

  private Json() {}

  /// Replaces `'` with `"`. Tests write `'`, because it needs no escape in Java.
  public static String quoted(String json) {
    return json.replace('\'', '"');
  }

  /// Like [#quoted], in UTF-8.
  public static byte[] bytes(String json) {
    return quoted(json).getBytes(UTF_8);
  }

  /// Parses an object as [JsonTree] does, but without its nesting limit.
  public static Map<?, ?> object(String json) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
      parser.nextToken();
      return (Map<?, ?>) Objects.requireNonNull(JsonTree.value(parser), json);
    }
  }

  /// Like [#object], but numbers, Booleans and null become strings.
  public static Map<?, ?> strings(String json) {
    return (Map<?, ?>) mapped(object(json), String::valueOf);
  }

  /// Returns a copy of a tree in which everything but objects and arrays is transformed.
  public static Object mapped(Object tree, UnaryOperator<@Nullable Object> scalars) {
    return Objects.requireNonNull(copy(tree, scalars));
  }

  private static @Nullable Object copy(
      @Nullable Object tree, UnaryOperator<@Nullable Object> scalars) {
    if (tree instanceof Map<?, ?> members) {
      Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
      members.forEach((name, each) -> copy.put(name, copy(each, scalars)));
      return copy;
    }
    if (tree instanceof List<?> elements) {
      List<@Nullable Object> copy = new ArrayList<>();
      elements.forEach(each -> copy.add(copy(each, scalars)));
      return copy;
    }
    return scalars.apply(tree);
  }

  /// Returns the value at a path of member names, or null if any member is missing.
  public static @Nullable Object at(Object root, String... path) {
    @Nullable Object current = root;
    for (String name : path) {
      current = current instanceof Map<?, ?> map ? map.get(name) : null;
    }
    return current;
  }
}
