package dev.evenkeel.engine.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Remembers the key ranges in which cursors have found only deleted entries, so that later cursors
/// can seek past them. Thread-safe.
///
/// **Invariant:** a remembered range has no key in the store's current state, and no write in
/// progress changes a key in it. Every write removes its keys before it takes effect.
///
/// A cursor reads a snapshot instead of the current state. It takes a [#mark] first, so the two
/// differ only in keys of writes that had not ended at the mark. Those keys are excluded from the
/// ranges that the cursor adds and from those that it skips. If those writes are no longer known,
/// the cursor does neither. Forgetting a range is always safe.
final class EmptyRanges {
  static final int RANGES_MAX = 4_096;

  /// Limits the history of writes, and thereby the time for which a cursor holds the lock.
  static final int RECENT_CHANGES_MAX = 2_048;

  private final ReentrantLock lock = new ReentrantLock();

  /// Disjoint ranges by their first key. All fields are changed only under the lock.
  private final NavigableMap<byte[], Known> byKey =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

  /// The same ranges in eviction order. Of the pieces that appends cut off, the last goes first.
  private final NavigableSet<Known> byUse =
      new TreeSet<>(
          Comparator.comparingLong(Known::usedAt)
              .thenComparing((a, b) -> Arrays.compareUnsigned(b.keys.from(), a.keys.from())));

  private final List<List<KeyRange>> inProgress = new ArrayList<>();

  /// The changes of the writes that ended last, newest first.
  private final Deque<KeyRange> recent = new ArrayDeque<>();

  private volatile long endedChanges;
  private long uses;

  private record Known(KeyRange keys, long usedAt) {}

  /// Must be called before a write can take effect.
  ///
  /// @param changes cover all keys that the write puts or deletes
  void beginWrite(List<KeyRange> changes) {
    lock.lock();
    try {
      inProgress.add(changes);
      if (!byUse.isEmpty()) {
        changes.forEach(this::exclude);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Must be called once the write is visible or has failed.
  void endWrite(List<KeyRange> changes) {
    lock.lock();
    try {
      inProgress.remove(changes);
      for (KeyRange change : changes) {
        if (recent.size() == RECENT_CHANGES_MAX) {
          recent.removeLast();
        }
        recent.addFirst(change);
      }
      endedChanges = mark() + changes.size();
    } finally {
      lock.unlock();
    }
  }

  /// Returns the position in the history of writes. Call this before taking a snapshot.
  long mark() {
    return endedChanges;
  }

  /// Remembers a range that is empty in a snapshot taken after the mark.
  void add(KeyRange empty, long mark) {
    lock.lock();
    try {
      if (empty.isEmpty() || isForgotten(mark)) {
        return;
      }
      KeyRange merged = empty;
      for (Known each = known(byKey.floorEntry(empty.to()));
          each != null && Arrays.compareUnsigned(each.keys.to(), empty.from()) >= 0;
          each = known(byKey.floorEntry(empty.to()))) {
        remove(each);
        merged = merged.span(each.keys);
      }
      insert(merged, ++uses);
      changesSince(mark, empty).forEach(this::exclude);
    } finally {
      lock.unlock();
    }
  }

  /// Returns a range that is empty in a snapshot taken after the mark, or null if none is known.
  ///
  /// @param bound the range's `from`, or its `to` if descending
  @Nullable KeyRange beyond(byte[] bound, boolean descending, long mark) {
    // Most cursors need no lock. Missing a range that is being replaced costs only one more step.
    if (find(bound, descending) == null) {
      return null;
    }
    lock.lock();
    try {
      Known found = find(bound, descending);
      if (found == null || isForgotten(mark)) {
        return null;
      }
      byUse.remove(found);
      insert(found.keys, ++uses);
      KeyRange empty = descending ? found.keys.below(bound) : found.keys.startingAt(bound);
      for (KeyRange change : changesSince(mark, empty)) {
        empty = descending ? empty.startingAt(change.to()) : empty.below(change.from());
      }
      return empty.isEmpty() ? null : empty;
    } finally {
      lock.unlock();
    }
  }

  private @Nullable Known find(byte[] bound, boolean descending) {
    Known found = known(descending ? byKey.lowerEntry(bound) : byKey.floorEntry(bound));
    return found != null && Arrays.compareUnsigned(bound, found.keys.to()) <= 0 ? found : null;
  }

  private boolean isForgotten(long mark) {
    return endedChanges - mark > recent.size();
  }

  /// Returns the changes to a range by the writes that had not ended at the mark.
  private List<KeyRange> changesSince(long mark, KeyRange range) {
    List<KeyRange> changes = new ArrayList<>();
    inProgress.forEach(changes::addAll);
    Iterator<KeyRange> ended = recent.iterator();
    for (long left = endedChanges - mark; left > 0; left--) {
      changes.add(ended.next());
    }
    changes.removeIf(change -> !range.overlaps(change.from(), change.to()));
    return changes;
  }

  private void exclude(KeyRange change) {
    for (Known each = known(byKey.lowerEntry(change.to()));
        each != null && each.keys.overlaps(change.from(), change.to());
        each = known(byKey.lowerEntry(change.to()))) {
      remove(each);
      insert(each.keys.below(change.from()), each.usedAt);
      insert(each.keys.startingAt(change.to()), each.usedAt);
    }
  }

  private void insert(KeyRange keys, long usedAt) {
    if (!keys.isEmpty()) {
      Known range = new Known(keys, usedAt);
      byKey.put(keys.from(), range);
      byUse.add(range);
      if (byUse.size() > RANGES_MAX) {
        remove(byUse.first());
      }
    }
  }

  private void remove(Known range) {
    byKey.remove(range.keys.from());
    byUse.remove(range);
  }

  private static @Nullable Known known(Map.@Nullable Entry<byte[], Known> entry) {
    return entry == null ? null : entry.getValue();
  }
}
