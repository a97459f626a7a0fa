package dev.evenkeel.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.frontend.api.wire.JsonTree;
import java.util.Map;
import java.util.Objects;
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

  /// Returns the value at a path of member names, or null if any member is missing.
  public static @Nullable Object at(Object root, String... path) {
    @Nullable Object current = root;
    for (String name : path) {
      current = current instanceof Map<?, ?> map ? map.get(name) : null;
    }
    return current;
  }
}
