package dev.evenkeel.frontend.api;

import dev.evenkeel.kit.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Transforms and compares request and response bodies that [Json] has parsed.
final class ObservedJson {

  private ObservedJson() {}

  /// Returns a copy of the tree with every string value transformed.
  static Object mapped(Object tree, UnaryOperator<String> strings) {
    return Json.mapped(tree, each -> each instanceof String text ? strings.apply(text) : each);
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
