package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.catalogue.SystemTable;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.S;
import dev.evenkeel.model.Partitioning;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Records the IDs of dropped tables, indexes and groups. A node may delete its data for these IDs
/// and for no others. All methods block.
///
/// Stored in the system item `dropped`. Its `numbers` attribute is a string of IDs and inclusive
/// ranges, such as `2-7 9`.
public final class DroppedNumbers {
  private static final String KEY = "dropped";
  private static final String NUMBERS = "numbers";
  private final SystemTable items;

  /// Disjoint, non-adjacent ID ranges, as a map from each range's first ID to its last.
  private record Rows(NavigableMap<Long, Long> lasts) {
    static Rows of(@Nullable BinaryItem item) {
      NavigableMap<Long, Long> lasts = new TreeMap<>();
      if (item != null && item.get(NUMBERS) instanceof S(var text) && !text.isEmpty()) {
        for (String row : text.split(" ", -1)) {
          String[] ends = row.split("-", -1);
          lasts.put(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }
      }
      return new Rows(lasts);
    }

    boolean contains(long number) {
      Map.Entry<Long, Long> row = lasts.floorEntry(number);
      return row != null && number <= row.getValue();
    }

    /// Adds a range, merging it with any overlapping or adjacent ranges.
    void add(long first, long last) {
      long from = first;
      long to = last;
      for (Map.Entry<Long, Long> row = lasts.floorEntry(to + 1);
          row != null && row.getValue() + 1 >= from;
          row = lasts.floorEntry(to + 1)) {
        from = Math.min(from, row.getKey());
        to = Math.max(to, row.getValue());
        lasts.remove(row.getKey());
      }
      lasts.put(from, to);
    }

    @Override
    public String toString() {
      return lasts.entrySet().stream()
          .map(row ->
              row.getKey().equals(row.getValue())
                  ? row.getKey().toString()
                  : row.getKey() + "-" + row.getValue())
          .collect(Collectors.joining(" "));
    }
  }

  public DroppedNumbers(SystemTable items) {
    this.items = items;
  }

  /// Creates the item if the region has none. Must run before the node serves table requests. No
  /// table can be created meanwhile, so every allocated ID that belongs to no table or index must
  /// have been dropped.
  public void begin() {
    if (items.get(KEY) != null) {
      return;
    }
    List<BinaryItem> all = items.all();
    Rows rows = Rows.of(null);
    Catalogue.free(all).forEach(number -> rows.add(number, number));
    items.putIf(item(rows, 1), null);
  }

  /// Records a table or index and all its partitions as dropped.
  void add(Partitioning table) {
    add(table.numbers());
  }

  void add(List<Long> numbers) {
    change(rows -> numbers.forEach(number -> rows.add(number, number)));
  }

  private void change(Consumer<Rows> change) {
    boolean isStored = false;
    while (!isStored) {
      BinaryItem before = items.get(KEY);
      Rows rows = Rows.of(before);
      change.accept(rows);
      isStored =
          items.putIf(item(rows, before == null ? 1 : SystemTable.version(before) + 1), before);
    }
  }

  /// Returns those of the given IDs that were dropped.
  List<Long> among(Collection<Long> groups) {
    Rows rows = Rows.of(items.get(KEY));
    return groups.stream().filter(rows::contains).toList();
  }

  private static BinaryItem item(Rows rows, long version) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(KEY));
    item.put(SystemTable.VERSION, AttributeValue.N.of(version));
    item.put(NUMBERS, new S(rows.toString()));
    return BinaryItem.of(item);
  }
}
