package dev.evenkeel.frontend.api;

import dev.evenkeel.frontend.api.wire.JsonTree;
import java.math.BigDecimal;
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

/// Helpers for request and response bodies as [JsonTree]-style trees, without its nesting limit.
final class ObservedJson {
  private static final JsonFactory FACTORY = new JsonFactory();

  private ObservedJson() {}

  static @Nullable Object read(byte[] json, int length) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json, 0, length)) {
      parser.nextToken();
      return JsonTree.value(parser);
    }
  }

  static @Nullable Object read(byte[] json) {
    return read(json, json.length);
  }

  /// Returns a copy of the tree with every string value transformed.
  static Object mapped(Object tree, UnaryOperator<String> strings) {
    return switch (tree) {
      case String text -> strings.apply(text);
      case List<?> list -> {
        List<@Nullable Object> mapped = new ArrayList<>();
        list.forEach(each -> mapped.add(each == null ? null : mapped(each, strings)));
        yield mapped;
      }
      case Map<?, ?> map -> {
        Map<Object, @Nullable Object> mapped = new LinkedHashMap<>();
        map.forEach((name, each) -> mapped.put(name, each == null ? null : mapped(each, strings)));
        yield mapped;
      }
      default -> tree;
    };
  }

  /// Describes the first part of the expected tree that is missing or different, or returns null if
  /// there is none. Extra members are allowed.
  static @Nullable String mismatch(@Nullable Object expected, @Nullable Object tree, String path) {
    if (expected instanceof Map<?, ?> members && tree instanceof Map<?, ?> found) {
      for (Map.Entry<?, ?> member : members.entrySet()) {
        String at = path + "." + member.getKey();
        String mismatch =
            found.containsKey(member.getKey())
                ? mismatch(member.getValue(), found.get(member.getKey()), at)
                : at + " is not there";
        if (mismatch != null) {
          return mismatch;
        }
      }
      return null;
    }
    if (expected instanceof List<?> elements
        && tree instanceof List<?> found
        && elements.size() == found.size()) {
      for (int i = 0; i < elements.size(); i++) {
        String mismatch = mismatch(elements.get(i), found.get(i), path + "[" + i + "]");
        if (mismatch != null) {
          return mismatch;
        }
      }
      return null;
    }
    return isSame(expected, tree) ? null : path + " is " + tree + ", not " + expected;
  }

  private static boolean isSame(@Nullable Object expected, @Nullable Object value) {
    if (expected instanceof BigDecimal number && value instanceof BigDecimal other) {
      return number.compareTo(other) == 0;
    }
    return Objects.equals(expected, value);
  }
}
