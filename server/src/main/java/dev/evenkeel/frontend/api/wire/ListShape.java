package dev.evenkeel.frontend.api.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// A list with one element shape and a length range. JSON null elements are invalid.
final class ListShape<E> extends Shape<List<E>> {
  /// The maximum number of elements shown in an error message.
  private static final int SHOWN_MAX = 100;

  final Shape<E> element;
  final int min;
  final int max;

  ListShape(Shape<E> element, int min, int max) {
    this.element = element;
    this.min = min;
    this.max = max;
  }

  @Override
  List<E> read(JsonParser parser, boolean isElement) {
    switch (parser.currentToken()) {
      case START_ARRAY -> {}
      case START_OBJECT -> throw Json.unexpectedStructure();
      case null, default -> throw Json.unexpectedScalar(isElement);
    }
    List<E> elements = new ArrayList<>();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      ParserMemory.of(parser).add(ParserMemory.ELEMENT_BYTES / 2);
      elements.add(token == JsonToken.VALUE_NULL ? absent() : element.read(parser, true));
    }
    return Collections.unmodifiableList(elements);
  }

  @Override
  List<String> constraints() {
    return Violations.lengthBetween(min, max);
  }

  @Override
  List<String> violated(List<E> value) {
    return Violations.ofLength(value.size(), min, max);
  }

  /// Reports an element's own violations at the list's path, and nested violations at the element's
  /// path.
  @Override
  void checkWithin(List<E> value, Violations violations) {
    boolean reported = false;
    for (int i = 0; i < value.size() && !violations.isFull(); i++) {
      @Nullable E item = value.get(i);
      if (!reported && item != null && !element.violated(item).isEmpty()) {
        element.addViolationOfElement(() -> format(value), violations);
        reported = true;
      }
      violations.enterElement(i + 1);
      if (item == null) {
        violations.addAbsent();
      } else {
        element.checkWithin(item, violations);
      }
      violations.leaveElement();
    }
  }

  @Override
  public String format(List<E> value) {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < Math.min(value.size(), SHOWN_MAX); i++) {
      @Nullable E item = value.get(i);
      text.append(i == 0 ? "" : ", ").append(item == null ? "null" : element.format(item));
    }
    return text.append(']').toString();
  }

  /// The null never reaches an operation, because the list fails validation.
  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
  private static <T> T absent() {
    return null;
  }
}
