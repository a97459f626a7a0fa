package dev.evenkeel.api;

import dev.evenkeel.api.wire.JsonTree;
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
  static @Nullable String lacking(@Nullable Object wanted, @Nullable Object tree, String path) {
    if (wanted instanceof Map<?, ?> members && tree instanceof Map<?, ?> found) {
      for (Map.Entry<?, ?> member : members.entrySet()) {
        String at = path + "." + member.getKey();
        String lacking =
            found.containsKey(member.getKey())
                ? lacking(member.getValue(), found.get(member.getKey()), at)
                : at + " is not there";
        if (lacking != null) {
          return lacking;
        }
      }
      return null;
    }
    if (wanted instanceof List<?> elements
        && tree instanceof List<?> found
        && elements.size() == found.size()) {
      for (int i = 0; i < elements.size(); i++) {
        String lacking = lacking(elements.get(i), found.get(i), path + "[" + i + "]");
        if (lacking != null) {
          return lacking;
        }
      }
      return null;
    }
    return isSame(wanted, tree) ? null : path + " is " + tree + ", not " + wanted;
  }

  private static boolean isSame(@Nullable Object wanted, @Nullable Object value) {
    if (wanted instanceof BigDecimal number && value instanceof BigDecimal other) {
      return number.compareTo(other) == 0;
    }
    return Objects.equals(wanted, value);
  }
}
