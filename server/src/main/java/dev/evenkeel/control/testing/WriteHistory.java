package dev.evenkeel.control.testing;

import dev.evenkeel.engine.storage.Lookup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The latest write to each item since the last reset or `save`.
///
/// On AWS, a read can miss what the test wrote just before its action. A sweep starts from a copy
/// of the data, which does not show those writes. The oldest are dropped at a limit. Thread-safe.
final class WriteHistory {
  private static final int ENTRY_BYTES = 400;

  /// @param isTransacted whether this or an earlier write to the item was part of a transaction
  record Entry(KeyScope item, CallEffects.Change change, boolean isTransacted) {
    long bytes() {
      return ENTRY_BYTES
          + item.bytes()
          + change.write().bytes()
          + (change.before() instanceof Lookup.Found found ? found.value().length : 0);
    }
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<KeyScope, Entry> entries = new LinkedHashMap<>();
  private final LongSupplier bytesMax;
  private long bytes;

  WriteHistory(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(CallEffects.Change change, boolean isTransaction) {
    KeyScope item = KeyScope.of(change.write());
    lock.lock();
    try {
      @Nullable Entry old = entries.remove(item);
      bytes -= old == null ? 0 : old.bytes();
      if (!(change.before() instanceof Lookup.OnDisk)) {
        put(new Entry(item, change, isTransaction || (old != null && old.isTransacted)));
      }
    } finally {
      lock.unlock();
    }
  }

  private void put(Entry entry) {
    entries.put(entry.item, entry);
    bytes += entry.bytes();
    while (bytes > bytesMax.getAsLong()) {
      bytes -= entries.pollFirstEntry().getValue().bytes();
    }
  }

  List<Entry> entries() {
    lock.lock();
    try {
      return List.copyOf(entries.values());
    } finally {
      lock.unlock();
    }
  }

  /// A new table can have the name of a deleted one, and other keys.
  void forget(List<String> tables) {
    lock.lock();
    try {
      replace(entries.values().stream().filter(it -> !tables.contains(it.item.table())).toList());
    } finally {
      lock.unlock();
    }
  }

  void replace(List<Entry> all) {
    lock.lock();
    try {
      entries.clear();
      bytes = 0;
      all.forEach(this::put);
    } finally {
      lock.unlock();
    }
  }
}
