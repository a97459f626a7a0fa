package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.model.Table;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A live view of the tables in the [Catalogue] that match a filter. It lets a task find its work
/// without visiting every table. Thread-safe.
public final class TableSelection {
  private final Predicate<Table> filter;
  private final Map<String, Table> tables = new ConcurrentSkipListMap<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  TableSelection(Predicate<Table> filter) {
    this.filter = filter;
  }

  /// Returns the matching tables, sorted by name.
  public List<Table> tables() {
    return List.copyOf(tables.values());
  }

  public boolean isEmpty() {
    return tables.isEmpty();
  }

  /// Registers a listener that is called when a table enters or leaves the selection, or changes
  /// within it. It must not block.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// @param table null if the table has been removed
  void update(String name, @Nullable Table table) {
    if (table != null && filter.test(table)) {
      tables.put(name, table);
    } else if (tables.remove(name) == null) {
      return;
    }
    listeners.forEach(Runnable::run);
  }
}
