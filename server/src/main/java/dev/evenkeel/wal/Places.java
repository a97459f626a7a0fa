package dev.evenkeel.wal;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks the locations of readable records and the segments that are currently being read.
///
/// A segment is freed only after all its records are released, and released records are removed
/// from this index first. No read can therefore start on a segment that is being freed, and
/// [#letGo] holds the segment back until earlier reads finish. Thread-safe. The lock is held only
/// for short lookups, never during I/O.
final class Places {
  /// Maximum number of records in one loan.
  private static final int LOAN_RECORDS_MAX = 256;

  private final ReentrantLock lock = new ReentrantLock();

  /// The identity of each live segment, by segment number.
  private final Map<Long, SegmentFormat.Identity> segments = new HashMap<>();

  /// The number of active readers, by segment number.
  private final Map<Long, Integer> readers = new HashMap<>();

  /// Recovered record locations of groups that have not been opened yet.
  private final Map<Long, RecordPlaces> recovered = new HashMap<>();

  /// A run of records in one segment, which cannot be freed until [#giveBack] is called.
  ///
  /// @param segment null if there are no records
  record Loan(SegmentFormat.@Nullable Identity segment, RecordPlaces.Run run) {}

  void open(SegmentFormat.Identity segment) {
    lock.lock();
    try {
      segments.put(segment.number(), segment);
    } finally {
      lock.unlock();
    }
  }

  /// Removes a segment that is no longer needed. Returns false, and keeps it, if it is being read.
  boolean letGo(long segment) {
    lock.lock();
    try {
      if (readers.containsKey(segment)) {
        return false;
      }
      segments.remove(segment);
      return true;
    } finally {
      lock.unlock();
    }
  }

  void recovered(long group, long slot, long place) {
    lock.lock();
    try {
      recovered.computeIfAbsent(group, _ -> new RecordPlaces()).put(slot, place);
    } finally {
      lock.unlock();
    }
  }

  /// Attaches the recovered record locations to a newly opened group.
  void adopt(LogGroup group) {
    lock.lock();
    try {
      group.places = recovered.remove(group.number());
    } finally {
      lock.unlock();
    }
  }

  /// Indexes the records of a durable batch.
  ///
  /// @param start the offset of the first record in the segment; the others follow contiguously
  void add(long segment, int start, PendingRecord[] records) {
    lock.lock();
    try {
      int position = start;
      for (PendingRecord record : records) {
        add(record, RecordPlaces.place(segment, position));
        position += record.bytes();
      }
    } finally {
      lock.unlock();
    }
  }

  private static void add(PendingRecord record, long place) {
    LogGroup group = record.group;
    if (RecordFormat.isNote(record.kind) || group.isRetired() || record.slot <= group.released) {
      return;
    }
    @Nullable RecordPlaces places = group.places;
    if (places == null) {
      places = new RecordPlaces();
      group.places = places;
    }
    places.put(record.slot, place);
  }

  void release(LogGroup group, long slot) {
    lock.lock();
    try {
      group.released = Math.max(group.released, slot);
      if (group.places != null) {
        group.places.release(group.released);
        group.places = unlessEmpty(group.places);
      }
    } finally {
      lock.unlock();
    }
  }

  void releaseBefore(LogGroup group, long segment) {
    lock.lock();
    try {
      if (group.places != null) {
        group.places.releaseBefore(segment);
        group.places = unlessEmpty(group.places);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Removes all of a group's record locations.
  ///
  /// @param door the group's handle, or null if the group has not been opened in this run
  void drop(long group, @Nullable LogGroup door) {
    lock.lock();
    try {
      recovered.remove(group);
      if (door != null) {
        door.places = null;
      }
    } finally {
      lock.unlock();
    }
  }

  /// Lends the next run of records in `[fromSlot, toSlot)`. Returns null if `fromSlot` has been
  /// released or the group dropped.
  @Nullable Loan lend(LogGroup group, long fromSlot, long toSlot) {
    lock.lock();
    try {
      if (group.isRetired() || fromSlot <= group.released) {
        return null;
      }
      @Nullable RecordPlaces places = group.places;
      if (places == null) {
        return new Loan(null, RecordPlaces.Run.EMPTY);
      }
      RecordPlaces.Run run = places.run(fromSlot, toSlot, LOAN_RECORDS_MAX);
      return run.size() == 0 ? new Loan(null, run) : lend(run);
    } finally {
      lock.unlock();
    }
  }

  private Loan lend(RecordPlaces.Run run) {
    long number = RecordPlaces.segment(run.place(0));
    SegmentFormat.@Nullable Identity segment = segments.get(number);
    if (segment == null) {
      throw new AssertionError("segment " + number + " was freed while it held unreleased records");
    }
    readers.merge(number, 1, Integer::sum);
    return new Loan(segment, run);
  }

  void giveBack(long segment) {
    lock.lock();
    try {
      readers.computeIfPresent(segment, (_, count) -> count == 1 ? null : count - 1);
    } finally {
      lock.unlock();
    }
  }

  private static @Nullable RecordPlaces unlessEmpty(RecordPlaces places) {
    return places.isEmpty() ? null : places;
  }
}
