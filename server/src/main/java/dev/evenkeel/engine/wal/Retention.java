package dev.evenkeel.engine.wal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Tracks which full segments are still needed. Frees them oldest first, so that there is never a
/// gap. Accessed only by the writer.
final class Retention {
  private final Deque<Segment> full = new ArrayDeque<>();

  /// The highest released slot, by group.
  private final Map<Long, Long> released = new HashMap<>();

  private final Consumer<Segment> free;

  /// @param full the segments before the active one, oldest first
  /// @param free receives each segment that is no longer needed
  Retention(List<Segment> full, Consumer<Segment> free) {
    this.full.addAll(full);
    this.free = free;
  }

  int fullSegments() {
    return full.size();
  }

  /// Adds the previously active segment, which is now full.
  void add(Segment segment) {
    full.add(segment);
    if (full.size() == 1) {
      segment.release(released);
    }
    freeUnpinned();
  }

  void release(long group, long slot) {
    released.merge(group, slot, Math::max);
    @Nullable Segment oldest = full.peek();
    if (oldest != null) {
      oldest.release(group, slot);
      freeUnpinned();
    }
  }

  /// Releases all of a group's records in segments before `number`.
  void releaseBefore(long group, long number) {
    for (Segment segment : full) {
      if (segment.number() < number) {
        segment.unpin(group);
      }
    }
    freeUnpinned();
  }

  /// Returns the groups that pin segments other than the most recent ones.
  ///
  /// @param segmentsMax the number of recent segments to ignore, including the active one
  LogPins pins(int segmentsMax) {
    SortedSet<Long> groups = new TreeSet<>();
    long firstRecent = 0;
    int old = full.size() + 1 - segmentsMax;
    for (Segment segment : full) {
      if (old > 0) {
        segment.release(released);
        groups.addAll(segment.pinning());
        firstRecent = segment.number() + 1;
      }
      old--;
    }
    return new LogPins(firstRecent, List.copyOf(groups));
  }

  /// Releases all records of a group that has been removed permanently.
  void retire(long group) {
    released.remove(group);
    full.forEach(segment -> segment.unpin(group));
    freeUnpinned();
  }

  private void freeUnpinned() {
    @Nullable Segment oldest = full.peek();
    while (oldest != null && !oldest.isPinned()) {
      free.accept(full.remove());
      oldest = full.peek();
      if (oldest != null) {
        oldest.release(released);
      }
    }
  }
}
