package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageItems;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.KeySchema.KeyAttribute;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads one page of an index, with its tied entries in a [TieOrder] other than the stored one.
/// Blocks.
final class ReorderedTies {
  private final SearchRange index;
  private final PageRead read;
  private final TieOrder ties;
  private final Function<PageRead, Page> stored;
  private final List<KeyAttribute> tieBreakers;

  /// The order of the ranks within a run.
  private final Comparator<byte[]> order;

  private final List<BinaryItem> items = new PageItems();
  private int evaluated;
  private long bytes;
  private long fetchedBytes;

  /// The size of the entries and fetched items so far, as the page's limit counts it.
  private long held;

  private @Nullable BinaryItem last;

  /// @param stored reads a page in the stored order
  ReorderedTies(SearchRange index, PageRead read, TieOrder ties, Function<PageRead, Page> stored) {
    this.ties = ties;
    this.index = index;
    this.read = read;
    this.stored = stored;
    this.tieBreakers =
        index.keyAttributes().stream()
            .filter(key -> !index.orderingAttributes().contains(key))
            .toList();
    this.order = direction(isRunDescending());
  }

  private static Comparator<byte[]> direction(boolean isDescending) {
    Comparator<byte[]> ascending = Arrays::compareUnsigned;
    return isDescending ? ascending.reversed() : ascending;
  }

  private boolean isRunDescending() {
    return read.descending() != (ties == TieOrder.REVERSED);
  }

  /// @param startKey the entry after which the read's range begins, or null
  Page page(@Nullable BinaryItem startKey) {
    if (tieBreakers.isEmpty()) {
      return stored.apply(read);
    }
    StoredKeys.Range rest = read.range();
    if (startKey != null) {
      addRun(startKey, rank(startKey));
      rest = beyond(rest, index.tiesOf(startKey), read.descending());
    }
    while (!isFull() && Arrays.compareUnsigned(rest.from(), rest.to()) < 0) {
      Page next = entries(rest, read.descending(), read.itemsMax() - evaluated);
      @Nullable BinaryItem cut = next.last();
      addWholeRuns(next.items(), cut);
      if (cut == null) {
        break;
      }
      addRun(cut, null);
      rest = beyond(rest, index.tiesOf(cut), read.descending());
    }
    return new Page(items, evaluated, bytes, fetchedBytes, isFull() ? last : null);
  }

  /// @param cut an entry of the last run if that run may be incomplete, otherwise null
  private void addWholeRuns(List<BinaryItem> entries, @Nullable BinaryItem cut) {
    NavigableMap<byte[], NavigableMap<byte[], BinaryItem>> runs =
        new TreeMap<>(direction(read.descending()));
    for (BinaryItem entry : entries) {
      runs.computeIfAbsent(index.tiesOf(entry).from(), _ -> new TreeMap<>(order))
          .put(rank(entry), entry);
    }
    if (cut != null) {
      runs.remove(index.tiesOf(cut).from());
    }
    runs.values().forEach(run -> run.values().forEach(this::add));
  }

  /// Adds the first entries of the run that contains `member`.
  ///
  /// @param after the rank of `member` if the entries must follow it, or null
  private void addRun(BinaryItem member, byte @Nullable [] after) {
    if (ties == TieOrder.HASHED) {
      addHashedRun(member, after);
      return;
    }
    boolean isDescending = isRunDescending();
    StoredKeys.Range run = index.tiesOf(member);
    StoredKeys.@Nullable Range rest = after == null ? run : beyond(run, only(member), isDescending);
    while (rest != null && !isFull()) {
      Page next = entries(rest, isDescending, read.itemsMax() - evaluated);
      next.items().forEach(this::add);
      @Nullable BinaryItem cut = next.last();
      rest = cut == null ? null : beyond(rest, only(cut), isDescending);
    }
  }

  /// Reads the whole run, but keeps only the entries that the page can return.
  private void addHashedRun(BinaryItem member, byte @Nullable [] after) {
    NavigableMap<byte[], BinaryItem> first = new TreeMap<>(order);
    long weight = 0;
    StoredKeys.@Nullable Range rest = index.tiesOf(member);
    while (rest != null && !isFull()) {
      Page next = entries(rest, read.descending(), Integer.MAX_VALUE);
      for (BinaryItem entry : next.items()) {
        byte[] rank = rank(entry);
        if (after == null || order.compare(rank, after) > 0) {
          first.put(rank, entry);
          weight += entry.weight();
        }
      }
      while (first.size() > read.itemsMax()
          || (!first.isEmpty()
              && weight - first.lastEntry().getValue().weight() >= read.bytesMax())) {
        weight -= first.pollLastEntry().getValue().weight();
      }
      @Nullable BinaryItem cut = next.last();
      rest = cut == null ? null : beyond(rest, only(cut), read.descending());
    }
    first.values().forEach(this::add);
  }

  private void add(BinaryItem entry) {
    if (isFull()) {
      return;
    }
    BinaryItem item = entry;
    if (read.fetch() != null) {
      Page fetched =
          stored.apply(new PageRead(only(entry), false, 1, read.bytesMax(), null, read.fetch()));
      if (fetched.items().isEmpty()) {
        // The item has been deleted since its entry was read.
        return;
      }
      item = fetched.items().getFirst();
      fetchedBytes += fetched.fetchedBytes();
      held += item.weight();
    }
    evaluated++;
    bytes += entry.size();
    held += entry.weight();
    last = entry;
    if (read.matches(item)) {
      items.add(item);
    }
  }

  private boolean isFull() {
    return evaluated >= read.itemsMax() || held >= read.bytesMax();
  }

  private Page entries(StoredKeys.Range range, boolean isDescending, int countMax) {
    if (Arrays.compareUnsigned(range.from(), range.to()) >= 0) {
      return new Page(List.of(), 0, 0, 0, null);
    }
    return stored.apply(new PageRead(range, isDescending, countMax, read.bytesMax(), null, null));
  }

  private byte[] rank(BinaryItem entry) {
    if (ties == TieOrder.REVERSED) {
      return only(entry).from();
    }
    // A Scan orders partition keys with the same values in this way.
    return StoredKeys.collection(
            0,
            tieBreakers.stream().map(key -> Objects.requireNonNull(entry.get(key.name()))).toList())
        .from();
  }

  private StoredKeys.Range only(BinaryItem entry) {
    byte[] key = index.storedKey(index.keyOf(entry).toMap());
    return new StoredKeys.Range(key, StoredKeys.successor(key));
  }

  /// Returns the part of a range that follows `passed` in a direction.
  private static StoredKeys.Range beyond(
      StoredKeys.Range range, StoredKeys.Range passed, boolean isDescending) {
    return isDescending
        ? new StoredKeys.Range(range.from(), passed.from())
        : new StoredKeys.Range(passed.to(), range.to());
  }
}
