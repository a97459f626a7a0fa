package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemReader;
import dev.evenkeel.data.model.AttributeValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A tree of non-overlapping document paths, rooted at the item. Each path ends at a leaf that
/// holds the operation for that path.
///
/// @param <T> the type of a leaf's payload
final class PathTree<T> {
  /// Up to this many attributes are looked up individually instead of scanning the item.
  private static final int LOOKUPS_MAX = 8;

  /// A position in a document.
  ///
  /// Invariant: a leaf has neither members nor elements, and no node has both.
  static final class Node<T> {
    /// Children by name if this node is a map, in the order their paths were added.
    private final SequencedMap<String, Node<T>> members = new LinkedHashMap<>();

    /// Children by index if this node is a list.
    private final NavigableMap<Integer, Node<T>> elements = new TreeMap<>();

    /// The first path added that reaches this node.
    private final Path path;

    private @Nullable T leaf;

    private Node(Path path) {
      this.path = path;
    }

    /// Returns the payload, or null if this is an inner node.
    @Nullable T leaf() {
      return leaf;
    }

    SequencedMap<String, Node<T>> members() {
      return members;
    }

    /// Returns the children in ascending index order.
    NavigableMap<Integer, Node<T>> elements() {
      return elements;
    }

    private Node<T> child(Path.Element element, Path through) {
      return switch (element) {
        case Path.Element.Name(String name) ->
            members.computeIfAbsent(name, _ -> new Node<>(through));
        case Path.Element.Index(int index) ->
            elements.computeIfAbsent(index, _ -> new Node<>(through));
        case Path.Element.Alias alias -> throw new IllegalStateException("not bound: " + alias);
      };
    }

    /// Returns the first path that treats this node as a map when `element` treats it as a list, or
    /// vice versa. Returns null if there is no conflict.
    private @Nullable Path conflicting(Path.Element element) {
      if (element instanceof Path.Element.Index) {
        return members.isEmpty() ? null : members.firstEntry().getValue().path;
      }
      return elements.isEmpty() ? null : elements.firstEntry().getValue().path;
    }
  }

  private final ExpressionKind kind;
  private final Node<T> root = new Node<>(new Path(List.of()));
  private @Nullable String overlap;
  private @Nullable String conflict;

  PathTree(ExpressionKind kind) {
    this.kind = kind;
  }

  /// Adds a bound path. If it overlaps or conflicts with another, records the error for [#check]
  /// instead.
  void add(Path path, T leaf) {
    Node<T> node = root;
    for (Path.Element element : path.elements()) {
      @Nullable Path other = node.conflicting(element);
      if (other != null) {
        conflict = conflict == null ? problem("conflict", other, path) : conflict;
        return;
      }
      node = node.child(element, path);
      if (node.leaf != null) {
        overlap = overlap == null ? problem("overlap", node.path, path) : overlap;
        return;
      }
    }
    if (!node.members.isEmpty() || !node.elements.isEmpty()) {
      overlap = overlap == null ? problem("overlap", node.path, path) : overlap;
      return;
    }
    node.leaf = leaf;
  }

  /// Throws if any paths overlap or conflict. Overlaps are reported first.
  void check() {
    if (overlap != null) {
      throw kind.invalid(overlap);
    }
    if (conflict != null) {
      throw kind.invalid(conflict);
    }
  }

  /// Returns the top-level nodes by attribute name.
  SequencedMap<String, Node<T>> attributes() {
    return root.members;
  }

  /// Returns the item's values at the paths, by top-level attribute. Costs one lookup per
  /// attribute, or a single scan of the item if there are many.
  Map<String, AttributeValue> parts(BinaryItem item) {
    Map<String, AttributeValue> parts = new LinkedHashMap<>();
    if (root.members.size() <= LOOKUPS_MAX) {
      root.members.forEach((name, node) -> addPart(parts, name, node, item.get(name)));
      return parts;
    }
    ItemReader reader = item.reader();
    for (int left = reader.varint(); left > 0; left--) {
      String name = reader.text();
      @Nullable Node<T> node = root.members.get(name);
      if (node == null) {
        reader.skipValue();
      } else {
        addPart(parts, name, node, reader.value());
      }
    }
    return parts;
  }

  private void addPart(
      Map<String, AttributeValue> parts,
      String name,
      Node<T> node,
      @Nullable AttributeValue value) {
    @Nullable AttributeValue part = value == null ? null : part(node, value);
    if (part != null) {
      parts.put(name, part);
    }
  }

  /// Returns the part of a value that the paths under a node select, or null if they select
  /// nothing. Selected list elements keep their order, without gaps.
  private @Nullable AttributeValue part(Node<T> node, AttributeValue value) {
    if (node.leaf != null) {
      return value;
    }
    return switch (value) {
      case AttributeValue.M map -> members(node, map);
      case AttributeValue.L list -> elements(node, list);
      default -> null;
    };
  }

  private @Nullable AttributeValue members(Node<T> node, AttributeValue.M map) {
    SequencedMap<String, AttributeValue> parts = new LinkedHashMap<>();
    for (Map.Entry<String, Node<T>> member : node.members.entrySet()) {
      @Nullable AttributeValue value = map.values().get(member.getKey());
      @Nullable AttributeValue part = value == null ? null : part(member.getValue(), value);
      if (part != null) {
        parts.put(member.getKey(), part);
      }
    }
    return parts.isEmpty() ? null : new AttributeValue.M(parts);
  }

  private @Nullable AttributeValue elements(Node<T> node, AttributeValue.L list) {
    List<AttributeValue> parts = new ArrayList<>();
    int size = list.values().size();
    for (Map.Entry<Integer, Node<T>> element : node.elements.headMap(size).entrySet()) {
      @Nullable AttributeValue part = part(element.getValue(), list.values().get(element.getKey()));
      if (part != null) {
        parts.add(part);
      }
    }
    return parts.isEmpty() ? null : new AttributeValue.L(parts);
  }

  private static String problem(String verb, Path one, Path two) {
    return "Two document paths "
        + verb
        + " with each other; must remove or rewrite one of these paths; path one: "
        + one
        + ", path two: "
        + two;
  }
}
