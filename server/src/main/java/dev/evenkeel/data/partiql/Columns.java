package dev.evenkeel.data.partiql;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.ItemView;
import dev.evenkeel.data.expression.Path;
import dev.evenkeel.data.expression.Projection;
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

  private Columns(SequencedMap<String, Path> paths) {
    this.paths = paths;
  }

  /// @param columns empty to select all attributes
  /// @throws ApiException a ValidationException if two columns would have the same name
  static Columns of(Iterable<Statement.Column> columns) {
    SequencedMap<String, Path> paths = new LinkedHashMap<>();
    for (Statement.Column column : columns) {
      String name = name(column.path());
      if (paths.putIfAbsent(name, column.path()) != null) {
        throw ApiException.validation("Duplicate identifiers in select clause: " + name);
      }
    }
    return new Columns(paths);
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
