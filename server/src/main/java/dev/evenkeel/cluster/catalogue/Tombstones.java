package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partitioning;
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
public final class Tombstones {
  private static final String KEY = "dropped";
  private static final String NUMBERS = "numbers";
  private final SystemTable items;

  /// Disjoint, non-adjacent ID ranges, as a map from each range's first ID to its last.
  private record Ranges(NavigableMap<Long, Long> lasts) {
    static Ranges of(@Nullable BinaryItem item) {
      NavigableMap<Long, Long> lasts = new TreeMap<>();
      if (item != null && item.get(NUMBERS) instanceof S(var text) && !text.isEmpty()) {
        for (String range : text.split(" ", -1)) {
          String[] ends = range.split("-", -1);
          lasts.put(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }
      }
      return new Ranges(lasts);
    }

    boolean contains(long number) {
      Map.Entry<Long, Long> range = lasts.floorEntry(number);
      return range != null && number <= range.getValue();
    }

    /// Adds a range, merging it with any overlapping or adjacent ranges.
    void add(long first, long last) {
      long from = first;
      long to = last;
      for (Map.Entry<Long, Long> range = lasts.floorEntry(to + 1);
          range != null && range.getValue() + 1 >= from;
          range = lasts.floorEntry(to + 1)) {
        from = Math.min(from, range.getKey());
        to = Math.max(to, range.getValue());
        lasts.remove(range.getKey());
      }
      lasts.put(from, to);
    }

    @Override
    public String toString() {
      return lasts.entrySet().stream()
          .map(range ->
              range.getKey().equals(range.getValue())
                  ? range.getKey().toString()
                  : range.getKey() + "-" + range.getValue())
          .collect(Collectors.joining(" "));
    }
  }

  public Tombstones(SystemTable items) {
    this.items = items;
  }

  /// Creates the item if the region has none. Must run before the node serves table requests. No
  /// table can be created meanwhile, so every allocated ID that belongs to no table or index must
  /// have been dropped.
  public void initialize() {
    if (items.get(KEY) != null) {
      return;
    }
    List<BinaryItem> all = items.all();
    Ranges ranges = Ranges.of(null);
    Catalogue.unusedIds(all).forEach(number -> ranges.add(number, number));
    items.putIf(item(ranges, 1), null);
  }

  /// Records a table or index and all its partitions as dropped.
  public void add(Partitioning table) {
    add(table.numbers());
  }

  public void add(List<Long> numbers) {
    change(ranges -> numbers.forEach(number -> ranges.add(number, number)));
  }

  private void change(Consumer<Ranges> change) {
    boolean isStored = false;
    while (!isStored) {
      BinaryItem before = items.get(KEY);
      Ranges ranges = Ranges.of(before);
      change.accept(ranges);
      isStored =
          items.putIf(item(ranges, before == null ? 1 : SystemTable.version(before) + 1), before);
    }
  }

  /// Returns those of the given IDs that were dropped.
  public List<Long> among(Collection<Long> groups) {
    Ranges ranges = Ranges.of(items.get(KEY));
    return groups.stream().filter(ranges::contains).toList();
  }

  private static BinaryItem item(Ranges ranges, long version) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(KEY));
    item.put(SystemTable.VERSION, AttributeValue.N.of(version));
    item.put(NUMBERS, new S(ranges.toString()));
    return BinaryItem.of(item);
  }
}
