package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.model.Partitioning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Records the IDs of dropped tables, indexes and groups. A node may delete its data for these IDs
/// and for no others. All methods block.
///
/// The system item `dropped/<n>` holds the IDs from n × 4,096 up to the next such multiple. Its
/// `numbers` attribute is a string of IDs and inclusive ranges, such as `2-7 9`. Before cluster
/// version 3, the item `dropped` holds all IDs; the next drop empties it.
public final class Tombstones {
  private static final String KEY = "dropped";
  private static final int BLOCK_IDS = 4_096;
  private static final Codec<Ranges> CODEC = Codec.text("numbers", Ranges::parse);

  private final SystemTable items;
  private final SystemRecord<Ranges> record;

  /// Disjoint, non-adjacent ID ranges. Compared by identity, so every addition is written.
  private static final class Ranges {
    static final Ranges NONE = new Ranges();

    /// Maps each range's first ID to its last.
    private final NavigableMap<Long, Long> lasts = new TreeMap<>();

    static Ranges parse(String text) {
      Ranges ranges = new Ranges();
      if (!text.isEmpty()) {
        for (String range : text.split(" ", -1)) {
          String[] ends = range.split("-", -1);
          ranges.lasts.put(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }
      }
      return ranges;
    }

    Ranges with(List<Long> numbers) {
      Ranges next = new Ranges();
      next.lasts.putAll(lasts);
      numbers.forEach(next::add);
      return next;
    }

    List<Long> numbers() {
      List<Long> all = new ArrayList<>();
      lasts.forEach((first, last) -> LongStream.rangeClosed(first, last).forEach(all::add));
      return all;
    }

    boolean contains(long number) {
      Map.Entry<Long, Long> range = lasts.floorEntry(number);
      return range != null && number <= range.getValue();
    }

    /// Adds an ID, merging it with any overlapping or adjacent ranges.
    private void add(long number) {
      long from = number;
      long to = number;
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
    this.record = new SystemRecord<>(items, KEY, CODEC);
  }

  /// Creates the item if the region has none. Must run before the node serves table requests. No
  /// table can be created meanwhile, so every allocated ID that belongs to no table or index must
  /// have been dropped.
  public void initialize() {
    if (record.get() == null) {
      record.create(Ranges.NONE.with(Catalogue.unusedIds(items.all())));
    }
  }

  /// Records a table or index and all its partitions as dropped.
  public void add(Partitioning table) {
    add(table.numbers());
  }

  public void add(List<Long> numbers) {
    addToBlocks(numbers);
    @Nullable Stored<Ranges> earlier = record.read();
    if (earlier != null && !earlier.value().lasts.isEmpty()) {
      addToBlocks(earlier.value().numbers());
      record.replace(earlier, Ranges.NONE);
    }
  }

  private void addToBlocks(List<Long> numbers) {
    numbers.stream()
        .collect(
            Collectors.groupingBy(number -> number / BLOCK_IDS, TreeMap::new, Collectors.toList()))
        .forEach((block, added) -> block(block).update(Ranges.NONE, ranges -> ranges.with(added)));
  }

  private SystemRecord<Ranges> block(long block) {
    return new SystemRecord<>(items, KEY + "/" + block, CODEC);
  }

  /// Whether a system item holds dropped IDs.
  public static boolean isKey(String key) {
    return key.equals(KEY) || key.startsWith(KEY + "/");
  }

  /// Returns those of the given IDs that were dropped.
  public List<Long> among(Collection<Long> groups) {
    return groups.stream().filter(reader()).toList();
  }

  /// Returns a test for dropped IDs that reads each item at most once. It may therefore miss IDs
  /// that are dropped later. Not thread-safe.
  public Predicate<Long> reader() {
    // Read in this order, because IDs move from the single item to the blocks.
    Ranges earlier = record.getOrElse(Ranges.NONE);
    Map<Long, Ranges> blocks = new HashMap<>();
    return group ->
        earlier.contains(group)
            || blocks
                .computeIfAbsent(group / BLOCK_IDS, block -> block(block).getOrElse(Ranges.NONE))
                .contains(group);
  }
}
