package dev.evenkeel.frontend.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The values of condition keys for one request. Each method that adds keys returns a new context,
/// in which they replace any earlier values.
@FunctionalInterface
public interface Context {
  Context EMPTY = _ -> List.of();

  /// Returns the key's values, or none if the key is absent.
  Collection<String> values(ConditionKey key);

  /// @param value null if the key is absent
  default Context with(ConditionKey.Kind kind, @Nullable String value) {
    return value == null ? this : key -> key.kind() == kind ? List.of(value) : values(key);
  }

  default Context withAll(ConditionKey.Kind kind, Collection<String> all) {
    return key -> key.kind() == kind ? all : values(key);
  }

  /// Adds tags or claims. Names that differ only in case are values of the same key.
  default Context withNamed(ConditionKey.Kind kind, Map<String, String> named) {
    if (named.isEmpty()) {
      return this;
    }
    return key -> {
      if (key.kind() != kind) {
        return values(key);
      }
      List<String> found = new ArrayList<>(1);
      named.forEach((name, value) -> {
        if (name.toLowerCase(Locale.ROOT).equals(key.suffix())) {
          found.add(value);
        }
      });
      return found;
    };
  }

  /// Adds the tags that a request sets.
  default Context withRequestTags(Map<String, String> tags) {
    return withNamed(ConditionKey.Kind.REQUEST_TAG, tags)
        .withAll(ConditionKey.Kind.TAG_KEYS, tags.keySet());
  }

  /// Takes the keys that are absent here from another context.
  default Context or(Context other) {
    return key -> {
      Collection<String> own = values(key);
      return own.isEmpty() ? other.values(key) : own;
    };
  }
}
