package dev.evenkeel.control.testing;

import dev.evenkeel.data.text.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Shortens a request's JSON for a report. A cut at a fixed length would often drop the
/// expression's values, which come last. This cuts long strings, items and lists instead.
final class RequestText {
  private static final int INVALID_CHARS_MAX = 300;
  private static final int CHARS_MAX = 2_000;
  private static final int VALUE_CHARS_MAX = 60;
  private static final int EXPRESSION_CHARS_MAX = 400;
  private static final int ELEMENTS_MAX = 8;

  private RequestText() {}

  static String of(String json) {
    try {
      return PlainText.line(
          PlainText.cut(JsonTree.write(shortened("", JsonTree.read(json))), CHARS_MAX));
    } catch (JacksonException _) {
      return PlainText.line(PlainText.cut(json, INVALID_CHARS_MAX));
    }
  }

  /// @param name the name of the member that has the value
  private static @Nullable Object shortened(String name, @Nullable Object value) {
    return switch (value) {
      case String text ->
          PlainText.cut(
              text,
              name.matches(".*Expression|Statement") ? EXPRESSION_CHARS_MAX : VALUE_CHARS_MAX);
      case List<?> all -> {
        List<@Nullable Object> kept = new ArrayList<>();
        all.stream().limit(ELEMENTS_MAX).forEach(each -> kept.add(shortened("", each)));
        if (all.size() > ELEMENTS_MAX) {
          kept.add((all.size() - ELEMENTS_MAX) + " more");
        }
        yield kept;
      }
      case Map<?, ?> all -> {
        int limit = name.equals("Item") || name.equals("M") ? ELEMENTS_MAX : all.size();
        Map<String, @Nullable Object> kept = new LinkedHashMap<>();
        all.entrySet().stream()
            .limit(limit)
            .forEach(it ->
                kept.put(it.getKey().toString(), shortened(it.getKey().toString(), it.getValue())));
        if (all.size() > limit) {
          kept.put("…", (all.size() - limit) + " more");
        }
        // The token is random, and would make equal requests look different.
        kept.remove("ClientRequestToken");
        yield kept;
      }
      case null, default -> value;
    };
  }
}
