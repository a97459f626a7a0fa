package dev.evenkeel.frontend.api.scaling;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/// Validates the tags of a scalable target.
final class Tags {
  private Tags() {}

  static void checkCount(Map<String, String> tags) {
    if (tags.size() > Limits.TAGS_MAX) {
      throw ApiException.of(
          ApiException.Kind.TOO_MANY_TAGS,
          "A scalable target can have " + Limits.TAGS_MAX + " tags at most");
    }
  }

  static void checkKeys(Collection<String> keys) {
    if (keys.stream().anyMatch(key -> key.toLowerCase(Locale.ROOT).startsWith("aws:"))) {
      throw ApiException.validation("Caller is an end user and not allowed to mutate system tags");
    }
  }
}
