package dev.evenkeel.data.partiql;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.expression.Projection;
import dev.evenkeel.data.expression.StatementExpressions;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The select list of a SELECT. Unlike a projection, it returns nested values as top-level
/// attributes: `SELECT a.b[0]` returns an attribute named `b[0]`.
public final class Columns {
  private final SequencedMap<String, Path> paths;

  /// Why the columns are invalid, or null.
  private final @Nullable ApiException problem;

  private Columns(SequencedMap<String, Path> paths, @Nullable ApiException problem) {
    this.problem = problem;
    this.paths = paths;
  }

  /// @param columns empty to select all attributes
  /// @throws ApiException a ValidationException if two columns would have the same name
  static Columns of(Iterable<Statement.Column> columns) {
    SequencedMap<String, Path> paths = new LinkedHashMap<>();
    for (Statement.Column column : columns) {
      @Nullable Path path = column.path();
      if (path == null) {
        return new Columns(paths, StatementErrors.at("Unexpected path component", column.at()));
      }
      String name = name(path);
      if (paths.putIfAbsent(name, path) != null) {
        return new Columns(
            paths, ApiException.validation("Duplicate identifiers in select clause: " + name));
      }
    }
    return new Columns(paths, null);
  }

  /// AWS checks the columns after the table and the index.
  ///
  /// @throws ApiException a ValidationException if a column is not a path or overlaps another
  void check() {
    if (problem != null) {
      throw problem;
    }
    // AWS names the later of two overlapping paths first.
    StatementExpressions.checkDisjoint(paths.sequencedValues().reversed());
  }

  /// Returns the path's last name, followed by any list indexes.
  private static String name(Path path) {
    StringBuilder name = new StringBuilder();
    for (Path.Element element : path.elements()) {
      if (element instanceof Path.Element.Name) {
        name.setLength(0);
      }
      name.append(element);
    }
    return name.toString();
  }

  /// Returns the top-level attributes that the columns read, or null for all attributes.
  public @Nullable Projection attributes() {
    return paths.isEmpty()
        ? null
        : Projection.ofAttributes(paths.values().stream().map(Path::head).distinct().toList());
  }

  /// Extracts the selected columns that are present in the item.
  public BinaryItem apply(BinaryItem item) {
    if (paths.isEmpty()) {
      return item;
    }
    ItemView view = new ItemView(item);
    Map<String, AttributeValue> found = new LinkedHashMap<>();
    paths.forEach((name, path) -> {
      @Nullable AttributeValue value = path.read(view);
      if (value != null) {
        found.put(name, value);
      }
    });
    return BinaryItem.of(found);
  }
}
