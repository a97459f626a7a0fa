package dev.evenkeel.engine.paxos;

import java.util.ArrayList;
import java.util.List;

/// The entries that this acceptor has accepted. Recent entries are in memory; older ones are only
/// on disk.
///
/// ```
/// truncated      first                 last
///     |  on disk   |   in memory         |
///                         chosen
/// ```
///
/// Invariants: the slots in memory are contiguous, and every entry that is not in memory is chosen.
final class AcceptedLog {
  /// Slots up to this one are chosen and may already have been removed from disk.
  private long truncated;

  /// The slot of `entries[head]`, or `last + 1` if no entry is in memory.
  private long first;

  private final List<Entry> entries = new ArrayList<>(0);
  private int head;
  private int bytes;

  /// Every slot up to this one is known to be chosen.
  private long chosen;

  /// Total size of the entries above `chosen`.
  private long openBytes;

  /// @param truncated the log on disk starts after this slot
  /// @param chosen entries up to this slot are chosen and need not be in memory
  AcceptedLog(long truncated, long chosen) {
    this.truncated = truncated;
    this.first = chosen + 1;
    this.chosen = chosen;
  }

  long truncated() {
    return truncated;
  }

  long first() {
    return first;
  }

  long last() {
    return first + size() - 1;
  }

  /// Returns the entry for a slot, which must be in memory.
  Entry get(long slot) {
    return entries.get(head + Math.toIntExact(slot - first));
  }

  /// Appends an entry at the slot after the last, or replaces the entry of a slot that is in
  /// memory.
  void put(Entry entry) {
    int at = Math.toIntExact(entry.slot() - first);
    if (at < 0 || at > size()) {
      throw new AssertionError("slot " + entry.slot() + " does not fit " + first + ".." + last());
    }
    int addedBytes = entry.value().size();
    if (at == size()) {
      entries.add(entry);
    } else {
      Entry before = entries.set(head + at, entry);
      addedBytes -= before.value().size();
    }
    bytes += addedBytes;
    if (entry.slot() > chosen) {
      openBytes += addedBytes;
    }
  }

  /// Marks all slots up to `slot` as chosen. Later entries stay open.
  void chosen(long slot) {
    for (long at = chosen + 1; at <= Math.min(slot, last()); at++) {
      openBytes -= get(at).value().size();
    }
    chosen = Math.max(chosen, slot);
  }

  /// Returns the total size of the entries not known to be chosen, regardless of which leader
  /// proposed them.
  long openBytes() {
    return openBytes;
  }

  /// Returns entries starting at `slot`, which must be in memory or directly after the last slot.
  /// Stops at `upTo`, at the end of the log, or after the entry that reaches `bytesMax`.
  List<Entry> from(long slot, long upTo, int bytesMax) {
    List<Entry> batch = new ArrayList<>();
    int size = 0;
    for (long at = slot; at <= Math.min(upTo, last()) && size < bytesMax; at++) {
      Entry entry = get(at);
      batch.add(entry);
      size += entry.value().size();
    }
    return batch;
  }

  /// Evicts entries up to `slot` from memory until at most `bytesMax` bytes remain.
  void evict(long slot, int bytesMax) {
    while (first <= slot && size() > 0 && bytes > bytesMax) {
      bytes -= entries.get(head).value().size();
      entries.set(head, EVICTED);
      head++;
      first++;
    }
    if (size() == 0) {
      entries.clear();
      if (entries instanceof ArrayList<Entry> list) {
        list.trimToSize();
      }
      head = 0;
    } else if (head > entries.size() / 2) {
      entries.subList(0, head).clear();
      head = 0;
    }
  }

  /// Records that entries up to `slot`, which are all chosen, may be removed from disk.
  void truncate(long slot) {
    truncated = Math.max(truncated, slot);
    evict(slot, 0);
  }

  /// Restarts the log after `slot`. Entries accepted for later slots are kept.
  void base(long slot) {
    chosen(slot);
    truncate(slot);
    first = Math.max(first, slot + 1);
  }

  private int size() {
    return entries.size() - head;
  }

  private static final Entry EVICTED = new Entry(0, Ballot.NONE, new Value.Noop());
}
