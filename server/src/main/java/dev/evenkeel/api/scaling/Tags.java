package dev.evenkeel.api.scaling;

import dev.evenkeel.model.ApiException;
import dev.evenkeel.model.Limits;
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
}
