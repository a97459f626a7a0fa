package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Records the attributes in which an object such as `{"N":"12"}` was read as DynamoDB JSON
/// although the surrounding data is plain. The user may have meant a map.
final class TypeConversions {
  private static final int ATTRIBUTES_MAX = 10;

  /// The line of the first conversion in each attribute.
  private final Map<String, Long> lines = new LinkedHashMap<>();

  private long count;

  /// @param json the attribute as written in the file
  /// @param value the attribute as imported
  void compare(long line, String name, @Nullable AttributeValue json, AttributeValue value) {
    if (!value.equals(json)) {
      count++;
      if (lines.size() < ATTRIBUTES_MAX) {
        lines.putIfAbsent(name, line);
      }
    }
  }

  List<String> warnings() {
    if (count == 0) {
      return List.of();
    }
    List<String> places = new ArrayList<>();
    lines.forEach((name, line) -> places.add("'" + name + "' (line " + line + ")"));
    return List.of(
        (count == 1 ? "1 value was" : count + " values were")
            + " converted from DynamoDB JSON, such as {\"N\":\"12\"} to the number 12: "
            + String.join(", ", places)
            + (lines.size() == ATTRIBUTES_MAX ? ", …" : "")
            + "; pass --format plain to import such objects as maps");
  }
}
