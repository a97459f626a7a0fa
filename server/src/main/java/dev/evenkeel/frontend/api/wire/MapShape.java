package dev.evenkeel.frontend.api.wire;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// A map with one value shape and a size range, in request order. JSON null values are invalid.
final class MapShape<V> extends Shape<SequencedMap<String, V>> {
  /// The maximum number of entries shown in an error message.
  private static final int SHOWN_MAX = 100;

  final Shape<String> key;
  final Shape<V> value;
  final int min;
  final int max;

  MapShape(Shape<String> key, Shape<V> value, int min, int max) {
    this.key = key;
    this.value = value;
    this.min = min;
    this.max = max;
  }

  @Override
  SequencedMap<String, V> read(JsonParser parser, boolean element) {
    switch (parser.currentToken()) {
      case START_OBJECT -> {}
      case START_ARRAY -> throw Json.unexpectedList();
      case null, default -> throw Json.unexpectedScalar(element);
    }
    SequencedMap<String, V> entries = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      if (entries.containsKey(name)) {
        throw Json.duplicate(name);
      }
      ParserMemory.of(parser).add(2L * (ParserMemory.ELEMENT_BYTES + name.length()));
      boolean given = parser.nextToken() != JsonToken.VALUE_NULL;
      entries.put(name, given ? value.read(parser, true) : absent());
    }
    return Collections.unmodifiableSequencedMap(entries);
  }

  @Override
  List<String> constraints() {
    return Violations.lengthBetween(min, max);
  }

  @Override
  List<String> violated(SequencedMap<String, V> entries) {
    return Violations.ofLength(entries.size(), min, max);
  }

  /// Reports an invalid key or empty list at the map's path, and other violations at the entry's
  /// path.
  @Override
  void checkWithin(SequencedMap<String, V> entries, Violations violations) {
    boolean reported = false;
    for (Map.Entry<String, V> entry : entries.entrySet()) {
      if (violations.isFull()) {
        return;
      }
      reported = reported || !key.checkKey(entry.getKey(), violations);
      @Nullable V entryValue = entry.getValue();
      if (entryValue instanceof List<?> list
          && list.isEmpty()
          && !value.violated(entryValue).isEmpty()) {
        violations.addOfPart(format(entries), "Map value", value.constraints());
        return;
      }
      violations.enterElement(entry.getKey());
      if (entryValue == null) {
        violations.addAbsent();
      } else {
        value.check(entryValue, violations);
      }
      violations.leaveElement();
    }
  }

  @Override
  public String format(SequencedMap<String, V> entries) {
    StringBuilder text = new StringBuilder("{");
    int left = SHOWN_MAX;
    for (Map.Entry<String, V> entry : entries.entrySet()) {
      if (left-- == 0) {
        break;
      }
      @Nullable V entryValue = entry.getValue();
      text.append(text.length() == 1 ? "" : ", ")
          .append(entry.getKey())
          .append('=')
          .append(entryValue == null ? "null" : value.format(entryValue));
    }
    return text.append('}').toString();
  }

  /// The null never reaches an operation, because the map fails validation.
  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
  private static <T> T absent() {
    return null;
  }
}
