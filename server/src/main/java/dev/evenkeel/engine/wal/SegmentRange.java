package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Durably records which segments must exist, in the name of an empty file. This detects deleted
/// segments, even if the oldest, the newest or all of them are gone.
///
/// Segments outside the range may also exist: older ones that were about to be freed, and newer
/// ones that are still empty.
final class SegmentRange {
  private final SegmentDirectory directory;
  private Bounds bounds;

  /// Whether the current name of the range file is durable.
  private boolean durable = true;

  /// @param last less than `first` if the range is empty
  record Bounds(long first, long last) {
    static final Bounds NONE = new Bounds(1, 0);
  }

  private SegmentRange(SegmentDirectory directory, Bounds bounds) {
    this.directory = directory;
    this.bounds = bounds;
  }

  /// Reads the range from the directory, which must have been synced. Returns null if there is no
  /// range file.
  static @Nullable SegmentRange find(SegmentDirectory directory) throws IOException {
    List<Bounds> found = directory.ranges();
    if (found.size() > 1) {
      throw new CorruptLogException(
          directory.range(found.getFirst()), 0, "there is a second range file");
    }
    return found.isEmpty() ? null : new SegmentRange(directory, found.getFirst());
  }

  static SegmentRange create(SegmentDirectory directory, Bounds bounds) throws IOException {
    directory.disk().open(directory.range(bounds)).close();
    directory.sync();
    return new SegmentRange(directory, bounds);
  }

  /// @param present the numbers of the existing segments, without gaps
  void requireAllOf(List<Long> present) throws CorruptLogException {
    if (bounds.last < bounds.first) {
      return;
    }
    if (present.isEmpty() || present.getFirst() > bounds.first) {
      throw missing(bounds.first);
    }
    if (present.getLast() < bounds.last) {
      throw missing(present.getLast() + 1);
    }
  }

  private CorruptLogException missing(long number) {
    return new CorruptLogException(directory.segment(number), 0, "this file is missing");
  }

  /// Updates the range durably. Safe to retry after a failure.
  void set(Bounds next) throws IOException {
    if (!next.equals(bounds)) {
      directory.disk().rename(directory.range(bounds), directory.range(next));
      bounds = next;
      durable = false;
    }
    if (!durable) {
      directory.sync();
      durable = true;
    }
  }

  /// Extends the range to a new segment, which must be durable and is about to be used.
  void extendTo(long number) throws IOException {
    set(new Bounds(bounds.first, number));
  }

  /// Removes the segments up to `number` from the range before they are freed.
  void forgetUpTo(long number) throws IOException {
    set(new Bounds(Math.max(bounds.first, number + 1), bounds.last));
  }
}
