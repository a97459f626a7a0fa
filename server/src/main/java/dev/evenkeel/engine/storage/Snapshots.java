package dev.evenkeel.engine.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;

/// Tracks the sequence numbers at which cursors of a [MemoryItemStore] are open, and the keys whose
/// old versions they keep alive. Guarded by the store's lock.
public final class Snapshots {
  private final NavigableMap<Long, Snapshot> open = new TreeMap<>();

  void open(long sequence) {
    open.computeIfAbsent(sequence, s -> new Snapshot()).cursors++;
  }

  /// Releases one cursor. If it was the last on its snapshot, returns the keys that may now be
  /// pruned.
  List<byte[]> close(long sequence) {
    Snapshot snapshot = open.get(sequence);
    if (snapshot == null || --snapshot.cursors > 0) {
      return List.of();
    }
    open.remove(sequence);
    return snapshot.pinned;
  }

  /// Schedules the key for pruning when the latest snapshot that predates its newest version is
  /// closed.
  void pin(byte[] key, long newestVersion) {
    Map.Entry<Long, Snapshot> reader = open.lowerEntry(newestVersion);
    if (reader != null) {
      reader.getValue().pinned.add(key);
    }
  }

  /// Drops all snapshots and returns the keys that may now be pruned.
  List<byte[]> closeAll() {
    List<byte[]> pinned = new ArrayList<>();
    open.values().forEach(snapshot -> pinned.addAll(snapshot.pinned));
    open.clear();
    return pinned;
  }

  int count() {
    return open.values().stream().mapToInt(snapshot -> snapshot.cursors).sum();
  }

  NavigableSet<Long> sequences() {
    return open.navigableKeySet();
  }

  private static final class Snapshot {
    private final List<byte[]> pinned = new ArrayList<>();
    private int cursors;
  }
}
