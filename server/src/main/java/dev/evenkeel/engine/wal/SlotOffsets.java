package dev.evenkeel.engine.wal;

import java.util.Arrays;

/// Maps each slot of one group to the location of its latest record. Uses two sorted arrays,
/// because slots mostly arrive in order and this needs only 16 to 24 bytes per record. Guarded by
/// [RecordLocator].
///
/// A location is `segment number << 28 | position / 8`, so later appends have higher locations.
final class SlotOffsets {
  private static final int POSITION_BITS = 28;
  private static final int CAPACITY_MIN = 4;

  private long[] slots = new long[CAPACITY_MIN];
  private long[] locations = new long[CAPACITY_MIN];

  /// The range `[from, to)` of the arrays that is in use.
  private int from;

  private int to;

  static long location(long segment, int position) {
    return segment << POSITION_BITS | position / RecordFormat.ALIGNMENT;
  }

  static long segment(long location) {
    return location >>> POSITION_BITS;
  }

  static int position(long location) {
    return (int) (location & (1L << POSITION_BITS) - 1) * RecordFormat.ALIGNMENT;
  }

  boolean isEmpty() {
    return from == to;
  }

  int size() {
    return to - from;
  }

  /// Returns the number of records that fit without resizing.
  int capacity() {
    return slots.length;
  }

  /// Sets the location of a slot's record.
  void put(long slot, long location) {
    if (to == slots.length) {
      resize();
    }
    int at = to > from && slots[to - 1] >= slot ? atOrAfter(slot) : to;
    if (at < to) {
      if (slots[at] == slot) {
        locations[at] = location;
        return;
      }
      System.arraycopy(slots, at, slots, at + 1, to - at);
      System.arraycopy(locations, at, locations, at + 1, to - at);
    }
    slots[at] = slot;
    locations[at] = location;
    to++;
  }

  /// Removes all slots up to and including `slot`.
  void release(long slot) {
    from = slot == Long.MAX_VALUE ? to : atOrAfter(slot + 1);
    shrink();
  }

  /// Removes the records located in segments before `segment`.
  void releaseBefore(long segment) {
    int kept = from;
    for (int i = from; i < to; i++) {
      if (segment(locations[i]) >= segment) {
        slots[kept] = slots[i];
        locations[kept] = locations[i];
        kept++;
      }
    }
    to = kept;
    shrink();
  }

  /// Returns the first slots in `[fromSlot, toSlot)`, stopping at the first one that is in a
  /// different segment.
  ///
  /// @param recordsMax the maximum number of slots to return
  Run run(long fromSlot, long toSlot, int recordsMax) {
    int first = atOrAfter(fromSlot);
    int end = first;
    while (end < to
        && end - first < recordsMax
        && slots[end] < toSlot
        && segment(locations[end]) == segment(locations[first])) {
      end++;
    }
    return new Run(
        Arrays.copyOfRange(slots, first, end), Arrays.copyOfRange(locations, first, end));
  }

  /// Slots in ascending order, with their locations.
  static final class Run {
    static final Run EMPTY = new Run(new long[0], new long[0]);

    private final long[] slots;
    private final long[] locations;

    private Run(long[] slots, long[] locations) {
      this.slots = slots;
      this.locations = locations;
    }

    int size() {
      return slots.length;
    }

    long slot(int i) {
      return slots[i];
    }

    long location(int i) {
      return locations[i];
    }
  }

  private int atOrAfter(long slot) {
    int at = Arrays.binarySearch(slots, from, to, slot);
    return at < 0 ? -at - 1 : at;
  }

  private void shrink() {
    if (slots.length > CAPACITY_MIN && size() < slots.length / 4) {
      resize();
    }
  }

  /// Moves the used range to the front of new arrays that have 50% spare capacity.
  private void resize() {
    int size = size();
    int capacity = Math.max(CAPACITY_MIN, size + size / 2);
    // Stale elements past the end may be copied too; they are never read.
    slots = Arrays.copyOfRange(slots, from, from + capacity);
    locations = Arrays.copyOfRange(locations, from, from + capacity);
    from = 0;
    to = size;
  }
}
