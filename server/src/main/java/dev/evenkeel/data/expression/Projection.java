package dev.evenkeel.data.expression;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/// Selects the parts of an item that a request returns.
public final class Projection {
  private final PathTree<Path> paths;
  private final List<Path> all;

  private Projection(PathTree<Path> paths, List<Path> all) {
    this.paths = paths;
    this.all = all;
  }

  /// @param paths bound paths
  static Projection of(List<Path> paths) {
    PathTree<Path> tree = new PathTree<>(ExpressionKind.PROJECTION);
    paths.forEach(path -> tree.add(path, path));
    tree.check();
    return new Projection(tree, List.copyOf(paths));
  }

  /// Returns a projection of whole top-level attributes.
  public static Projection ofAttributes(Iterable<String> names) {
    List<Path> paths = new ArrayList<>();
    names.forEach(name -> paths.add(Path.of(name)));
    return of(paths);
  }

  /// Returns the projected parts of the item.
  public BinaryItem apply(BinaryItem item) {
    return BinaryItem.of(paths.parts(item));
  }

  /// Returns the projected top-level attributes in expression order.
  public Set<String> topLevelNames() {
    return Collections.unmodifiableSet(paths.attributes().keySet());
  }

  /// Returns all paths in their original order.
  List<Path> paths() {
    return all;
  }
}
