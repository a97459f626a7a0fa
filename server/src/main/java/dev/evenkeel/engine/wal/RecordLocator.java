package dev.evenkeel.engine.wal;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Tracks the locations of readable records and the segments that are currently being read.
///
/// A segment is freed only after all its records are released, and released records are removed
/// from this index first. No read can therefore start on a segment that is being freed, and
/// [#tryRemove] holds the segment back until earlier reads finish. Thread-safe. The lock is held
/// only for short lookups, never during I/O.
final class RecordLocator {
  /// Maximum number of records in one loan.
  private static final int LOAN_RECORDS_MAX = 256;

  private final ReentrantLock lock = new ReentrantLock();

  /// The identity of each live segment, by segment number.
  private final Map<Long, SegmentFormat.Identity> segments = new HashMap<>();

  /// The offset at which the durable records end in each live segment, by segment number.
  private final SortedMap<Long, Integer> ends = new TreeMap<>();

  /// The number of active readers, by segment number.
  private final Map<Long, Integer> readers = new HashMap<>();

  /// Recovered record locations of groups that have not been opened yet.
  private final Map<Long, SlotOffsets> recovered = new HashMap<>();

  /// A run of records in one segment, which cannot be freed until [#returnLoan] is called.
  ///
  /// @param segment null if there are no records
  record Loan(SegmentFormat.@Nullable Identity segment, SlotOffsets.Run run) {}

  /// The durable part of a segment, which cannot be freed until [#returnLoan] is called.
  record SegmentLoan(SegmentFormat.Identity segment, int end) {}

  /// @param end the offset at which its durable records end
  void open(SegmentFormat.Identity segment, int end) {
    lock.lock();
    try {
      segments.put(segment.number(), segment);
      ends.put(segment.number(), end);
    } finally {
      lock.unlock();
    }
  }

  /// Removes a segment that is no longer needed. Returns false, and keeps it, if it is being read.
  boolean tryRemove(long segment) {
    lock.lock();
    try {
      if (readers.containsKey(segment)) {
        return false;
      }
      segments.remove(segment);
      ends.remove(segment);
      return true;
    } finally {
      lock.unlock();
    }
  }

  void recovered(long group, long slot, long location) {
    lock.lock();
    try {
      recovered.computeIfAbsent(group, _ -> new SlotOffsets()).put(slot, location);
    } finally {
      lock.unlock();
    }
  }

  /// Attaches the recovered record locations to a newly opened group.
  void adopt(LogGroup group) {
    lock.lock();
    try {
      group.offsets = recovered.remove(group.number());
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
        add(record, SlotOffsets.location(segment, position));
        position += record.bytes();
      }
      ends.put(segment, position);
    } finally {
      lock.unlock();
    }
  }

  private static void add(PendingRecord record, long location) {
    LogGroup group = record.group;
    if (RecordFormat.isNote(record.kind) || group.isRetired() || record.slot <= group.released) {
      return;
    }
    @Nullable SlotOffsets offsets = group.offsets;
    if (offsets == null) {
      offsets = new SlotOffsets();
      group.offsets = offsets;
    }
    offsets.put(record.slot, location);
  }

  void release(LogGroup group, long slot) {
    lock.lock();
    try {
      group.released = Math.max(group.released, slot);
      if (group.offsets != null) {
        group.offsets.release(group.released);
        group.offsets = unlessEmpty(group.offsets);
      }
    } finally {
      lock.unlock();
    }
  }

  void releaseBefore(LogGroup group, long segment) {
    lock.lock();
    try {
      if (group.offsets != null) {
        group.offsets.releaseBefore(segment);
        group.offsets = unlessEmpty(group.offsets);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Removes all of a group's record locations.
  ///
  /// @param handle the group's handle, or null if the group has not been opened in this run
  void drop(long group, @Nullable LogGroup handle) {
    lock.lock();
    try {
      recovered.remove(group);
      if (handle != null) {
        handle.offsets = null;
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
      @Nullable SlotOffsets offsets = group.offsets;
      if (offsets == null) {
        return new Loan(null, SlotOffsets.Run.EMPTY);
      }
      SlotOffsets.Run run = offsets.run(fromSlot, toSlot, LOAN_RECORDS_MAX);
      return run.size() == 0 ? new Loan(null, run) : lend(run);
    } finally {
      lock.unlock();
    }
  }

  private Loan lend(SlotOffsets.Run run) {
    long number = SlotOffsets.segment(run.location(0));
    SegmentFormat.@Nullable Identity segment = segments.get(number);
    if (segment == null) {
      throw new AssertionError("segment " + number + " was freed while it held unreleased records");
    }
    readers.merge(number, 1, Integer::sum);
    return new Loan(segment, run);
  }

  /// Returns the number of durable bytes in each live segment, by segment number.
  SortedMap<Long, Integer> ends() {
    lock.lock();
    try {
      return new TreeMap<>(ends);
    } finally {
      lock.unlock();
    }
  }

  /// Lends a whole segment. Returns null if it has been freed.
  @Nullable SegmentLoan lend(long number) {
    lock.lock();
    try {
      SegmentFormat.@Nullable Identity segment = segments.get(number);
      if (segment == null) {
        return null;
      }
      readers.merge(number, 1, Integer::sum);
      return new SegmentLoan(segment, ends.getOrDefault(number, 0));
    } finally {
      lock.unlock();
    }
  }

  void returnLoan(long segment) {
    lock.lock();
    try {
      readers.computeIfPresent(segment, (_, count) -> count == 1 ? null : count - 1);
    } finally {
      lock.unlock();
    }
  }

  private static @Nullable SlotOffsets unlessEmpty(SlotOffsets offsets) {
    return offsets.isEmpty() ? null : offsets;
  }
}
