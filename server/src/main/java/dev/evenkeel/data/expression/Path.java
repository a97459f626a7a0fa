package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A document path: a top-level attribute followed by map keys and list indexes.
///
/// Invariant: the path is not empty, and its first element is not an index.
public record Path(List<Element> elements) implements Operand {
  /// Maximum number of elements in a path.
  static final int ELEMENTS_MAX = 32;

  /// One step in a path.
  public sealed interface Element {
    /// An attribute name or map key.
    record Name(String name) implements Element {
      @Override
      public String toString() {
        return name;
      }
    }

    /// A key in ExpressionAttributeNames, including the `#`. Occurs only in unbound trees.
    record Alias(String name) implements Element {}

    /// A zero-based list index.
    record Index(int index) implements Element {
      @Override
      public String toString() {
        return "[" + index + "]";
      }
    }
  }

  public Path {
    elements = List.copyOf(elements);
  }

  /// Returns the path of a top-level attribute.
  public static Path of(String name) {
    return new Path(List.of(new Element.Name(name)));
  }

  /// Returns the name of the top-level attribute. The path must be bound.
  public String head() {
    if (elements.getFirst() instanceof Element.Name(String name)) {
      return name;
    }
    throw new IllegalStateException("path not bound: " + this);
  }

  /// Whether the path descends into a map or list.
  public boolean isNested() {
    return elements.size() > 1;
  }

  boolean isBound() {
    for (Element element : elements) {
      if (element instanceof Element.Alias) {
        return false;
      }
    }
    return true;
  }

  /// Returns the item's value at this path, or null if there is none.
  public @Nullable AttributeValue read(ItemView item) {
    @Nullable ItemView map = item;
    String name = head();
    int i = 1;
    // The maps up to the first list index are not decoded.
    for (; i < elements.size() && elements.get(i) instanceof Element.Name(String next); i++) {
      map = map == null ? null : map.members(name);
      name = next;
    }
    @Nullable AttributeValue value = map == null ? null : map.get(name);
    for (; i < elements.size() && value != null; i++) {
      value = step(value, elements.get(i));
    }
    return value;
  }

  /// Whether the item has a value at this path. Avoids decoding the value if possible.
  boolean existsIn(ItemView item) {
    return isNested() ? read(item) != null : item.has(head());
  }

  private static @Nullable AttributeValue step(AttributeValue value, Element element) {
    return switch (element) {
      case Element.Name(String name) ->
          value instanceof AttributeValue.M map ? map.values().get(name) : null;
      case Element.Index(int index) ->
          value instanceof AttributeValue.L list && index < list.values().size()
              ? list.values().get(index)
              : null;
      case Element.Alias alias -> throw new IllegalStateException("path not bound: " + alias);
    };
  }

  /// Formats the path as in AWS's error messages: `[a, b, [1]]`.
  @Override
  public String toString() {
    return elements.stream().map(Element::toString).collect(Collectors.joining(", ", "[", "]"));
  }
}
