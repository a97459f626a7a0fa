package dev.evenkeel.data.model;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Describes how a table or global index is divided into partitions: evenly by partition key hash
/// at first, and then by subsequent splits. Immutable.
///
/// If a table starts with one partition, its group ID equals the table ID. If it starts with
/// several, they take the IDs that follow the table ID.
public final class Partitioning {
  /// Maximum initial partition count of a table or index.
  public static final int COUNT_MAX = 1_000;

  /// Maximum number of splits per table or index. Every process keeps them all in memory.
  public static final int SPLITS_MAX = 100_000;

  private final long table;
  private final int initialCount;
  private final List<Split> splits;
  private final int count;

  /// This and `lookup` are derived on first use, so a process holds them only for the tables that
  /// it uses. The field is not volatile because a `Ranges` is immutable.
  private @Nullable Ranges ranges;

  private volatile @Nullable Lookup lookup;

  /// The key ranges.
  ///
  /// @param active the active partitions in key order
  /// @param starts the first eight bytes of each one's lower bound, which settle most comparisons
  /// @param retained the split parents that are still retained
  @SuppressWarnings("ArrayRecordComponent")
  private record Ranges(List<Partition> active, long[] starts, List<Partition> retained) {}

  /// Indexes by group ID.
  ///
  /// @param ends the split of each parent
  /// @param origins the split that created each child
  private record Lookup(
      Map<Long, Partition> active, Map<Long, Split> ends, Map<Long, Split> origins) {}

  /// @param table the ID of the table or index
  /// @param initialCount the initial partition count
  public Partitioning(long table, int initialCount) {
    this(table, initialCount, List.of());
  }

  /// @param splits all splits, including planned ones, oldest first
  public Partitioning(long table, int initialCount, List<Split> splits) {
    if (initialCount < 1 || initialCount > COUNT_MAX) {
      throw new IllegalArgumentException("invalid partition count: " + initialCount);
    }
    this.table = table;
    this.initialCount = initialCount;
    this.splits = List.copyOf(splits);
    int partitions = initialCount;
    for (Split split : splits) {
      partitions += split.state() == Split.State.PLANNED ? 0 : 1;
    }
    this.count = partitions;
  }

  private Ranges ranges() {
    @Nullable Ranges known = ranges;
    if (known == null) {
      List<Partition> even = even(table, initialCount);
      List<Partition> retained = new ArrayList<>(0);
      List<Partition> active = splits.isEmpty() ? even : applySplits(even, splits, retained);
      long[] starts = active.stream().mapToLong(each -> start(each.from().array(), 0)).toArray();
      known = new Ranges(active, starts, List.copyOf(retained));
      ranges = known;
    }
    return known;
  }

  /// Packs the eight bytes at `at` into a long whose signed order matches their unsigned byte
  /// order.
  private static long start(byte[] key, int at) {
    long start = 0;
    for (int i = at; i < at + Long.BYTES; i++) {
      start = start << Byte.SIZE | (i < key.length ? key[i] & 0xff : 0);
    }
    return start + Long.MIN_VALUE;
  }

  private static List<Partition> even(long table, int count) {
    return count == 1
        ? List.of(Partition.whole(table))
        : IntStream.range(0, count)
            .mapToObj(
                i -> new Partition(table + 1 + i, table, bound(i, count), bound(i + 1, count)))
            .toList();
  }

  /// @param retained receives the split parents that are still retained
  private static List<Partition> applySplits(
      List<Partition> initial, List<Split> splits, List<Partition> retained) {
    Map<Long, Split> completed = HashMap.newHashMap(splits.size());
    for (Split split : splits) {
      if (split.state() != Split.State.PLANNED) {
        completed.put(split.parent(), split);
      }
    }
    List<Partition> active = new ArrayList<>(initial.size() + splits.size());
    Deque<Partition> pending = new ArrayDeque<>(initial);
    while (!pending.isEmpty()) {
      Partition partition = pending.removeFirst();
      @Nullable Split split = completed.remove(partition.group());
      if (split == null) {
        active.add(partition);
        continue;
      }
      partition.split(split.at(), split.first()).reversed().forEach(pending::addFirst);
      if (split.state() == Split.State.DONE) {
        retained.add(partition);
      }
    }
    if (!completed.isEmpty()) {
      throw new IllegalArgumentException("split of an unknown partition: " + completed.values());
    }
    return Collections.unmodifiableList(active);
  }

  /// Returns how many consecutive IDs a table with `count` initial partitions needs, including its
  /// own.
  public static int numbers(int count) {
    return count == 1 ? 1 : 1 + count;
  }

  /// Returns the table or index ID under which the items are stored.
  public long table() {
    return table;
  }

  /// Returns the initial partition count.
  public int initialCount() {
    return initialCount;
  }

  /// Returns all completed and planned splits, oldest first.
  public List<Split> splits() {
    return splits;
  }

  public int count() {
    return count;
  }

  /// Returns the active partitions in key order.
  public List<Partition> all() {
    return ranges().active;
  }

  /// @param index the zero-based index in key order
  public Partition partition(int index) {
    return all().get(index);
  }

  /// Returns the group ID of the partition at the given index.
  public long group(int index) {
    return all().get(index).group();
  }

  /// Returns the index of the partition that contains a key.
  ///
  /// @param at the offset in `key` just after the table ID and kind
  public int indexOf(byte[] key, int at) {
    long[] starts = ranges().starts;
    if (starts.length == 1) {
      return 0;
    }
    long start = start(key, at);
    int low = 0;
    int high = starts.length - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (starts[middle] == start ? reaches(middle, key, at) : starts[middle] < start) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /// Whether a key is at or after the start of the given partition.
  private boolean reaches(int index, byte[] key, int at) {
    byte[] from = all().get(index).from().array();
    return Arrays.compareUnsigned(key, at, key.length, from, 0, from.length) >= 0;
  }

  /// Returns the group IDs of the active partitions in key order.
  public List<Long> groups() {
    return splits.isEmpty()
        ? LongStream.range(firstGroup(), firstGroup() + initialCount).boxed().toList()
        : all().stream().map(Partition::group).toList();
  }

  private long firstGroup() {
    return initialCount == 1 ? table : table + 1;
  }

  /// Whether the group belongs to an active partition.
  public boolean has(long group) {
    return splits.isEmpty()
        ? group >= firstGroup() && group < firstGroup() + initialCount
        : find(group) != null;
  }

  /// Whether the group belongs to an active partition, or to the child of a planned split that may
  /// already have completed.
  public boolean mayHave(long group) {
    // Scans instead of using the lookup, because the caller tries every table.
    boolean exists = group >= firstGroup() && group < firstGroup() + initialCount;
    for (Split split : splits) {
      if (split.parent() == group && split.state() != Split.State.PLANNED) {
        return false;
      }
      exists |= group == split.first() || group == split.first() + 1;
    }
    return exists;
  }

  /// Returns the splits that have not been completed yet.
  public List<Split> planned() {
    return splits.stream().filter(split -> split.state() == Split.State.PLANNED).toList();
  }

  /// Returns the active partition with the given group ID, or null.
  public @Nullable Partition find(long group) {
    if (!splits.isEmpty()) {
      return lookup().active.get(group);
    }
    return has(group) ? partition((int) (group - firstGroup())) : null;
  }

  private Lookup lookup() {
    @Nullable Lookup known = lookup;
    if (known == null) {
      known = new Lookup(new HashMap<>(), new HashMap<>(), new HashMap<>());
      for (Partition partition : all()) {
        known.active.put(partition.group(), partition);
      }
      for (Split split : splits) {
        known.ends.put(split.parent(), split);
        known.origins.put(split.first(), split);
        known.origins.put(split.first() + 1, split);
      }
      lookup = known;
    }
    return known;
  }

  /// Returns the split parents that are retained because their change records may still be needed.
  public List<Partition> retained() {
    return splits.isEmpty() ? List.of() : ranges().retained;
  }

  /// Returns the split that created the group, or null if it is an initial partition.
  public @Nullable Split origin(long group) {
    return splits.isEmpty() ? null : lookup().origins.get(group);
  }

  /// Returns the completed or planned split of the group, or null if there is none.
  public @Nullable Split end(long group) {
    return splits.isEmpty() ? null : lookup().ends.get(group);
  }

  /// Returns the children of each partition that has been split since `before`, by parent group.
  public Map<Long, List<Partition>> splitsSince(Partitioning before) {
    if (count == before.count) {
      return Map.of();
    }
    Map<Long, Partition> parents = new HashMap<>(before.lookup().active);
    Map<Long, List<Partition>> result = new HashMap<>();
    for (Split split : splits) {
      @Nullable Partition parent = parents.get(split.parent());
      if (parent != null && split.state() != Split.State.PLANNED) {
        List<Partition> children = parent.split(split.at(), split.first());
        children.forEach(child -> parents.put(child.group(), child));
        result.put(parent.group(), children);
      }
    }
    return result;
  }

  /// Returns the group IDs of the active partitions, the retained split parents and the children of
  /// planned splits.
  public List<Long> allGroups() {
    List<Long> all = new ArrayList<>(groups());
    retained().forEach(each -> all.add(each.group()));
    planned().forEach(split -> all.addAll(split.children()));
    return all;
  }

  /// Returns every ID allocated to the table or index: its own, and those of all past, present and
  /// planned groups.
  public List<Long> numbers() {
    Stream<Long> first = LongStream.range(table, table + numbers(initialCount)).boxed();
    return Stream.concat(first, splits.stream().flatMap(split -> split.children().stream()))
        .toList();
  }

  /// Returns a copy with the split added.
  public Partitioning plus(Split split) {
    List<Split> next = new ArrayList<>(splits);
    next.add(split);
    return new Partitioning(table, initialCount, next);
  }

  /// Returns a copy with `change` applied to the split whose first child is `first`. A null result
  /// removes the split.
  public Partitioning change(long first, Function<Split, @Nullable Split> change) {
    List<Split> next = new ArrayList<>(splits.size());
    for (Split split : splits) {
      Split changed = split.first() == first ? change.apply(split) : split;
      if (changed != null) {
        next.add(changed);
      }
    }
    return new Partitioning(table, initialCount, next);
  }

  /// The first and last bounds are empty, which means unbounded.
  private static Bytes bound(int ordinal, int count) {
    boolean isEnd = ordinal == 0 || ordinal == count;
    long step = Long.divideUnsigned(-1L, count);
    return new Bytes(
        isEnd ? new byte[0] : ByteBuffer.allocate(Long.BYTES).putLong(step * ordinal).array());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Partitioning that
        && table == that.table
        && initialCount == that.initialCount
        && splits.equals(that.splits);
  }

  @Override
  public int hashCode() {
    return Objects.hash(table, initialCount, splits);
  }

  @Override
  public String toString() {
    return "table " + table + " in " + all();
  }
}
