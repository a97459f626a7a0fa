package dev.evenkeel.engine.paxos.world;

import dev.evenkeel.engine.paxos.AcceptorRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A node's simulated disk: the log shared by its groups, and their stores. One sync runs at a time
/// and covers the records appended before it started. A crash loses the unsynced records except for
/// a random prefix.
final class NodeDisk {
  /// One group's data on this disk.
  static final class Group {
    LogImage durable;

    /// The log including records that are not yet synced.
    LogImage written;

    final Store store;

    /// Whether a replica without a store should get one.
    boolean wantsStore;

    Group(LogImage image, Store store) {
      this.durable = image;
      this.written = image.copy();
      this.store = store;
    }
  }

  private record Unsynced(long group, AcceptorRecord record) {}

  /// Is notified of each record, in order, when it becomes durable.
  @FunctionalInterface
  interface DurabilityListener {
    void onDurable(long group, AcceptorRecord record);
  }

  final Map<Long, Group> groups = new TreeMap<>();
  private final DurabilityListener listener;
  private final Deque<Unsynced> unsynced = new ArrayDeque<>();
  private int covered;

  NodeDisk(DurabilityListener listener) {
    this.listener = listener;
  }

  /// Returns the data of a group, which must exist on this disk.
  Group group(long number) {
    return Objects.requireNonNull(groups.get(number));
  }

  void append(long group, AcceptorRecord record) {
    unsynced.add(new Unsynced(group, record));
    group(group).written.apply(record);
  }

  /// Starts a sync.
  ///
  /// @return false if there is nothing to sync or a sync is already in progress
  boolean begin() {
    if (covered > 0 || unsynced.isEmpty()) {
      return false;
    }
    covered = unsynced.size();
    return true;
  }

  /// Completes the sync in progress.
  ///
  /// @return the number of records made durable, by group
  Map<Long, Integer> end() {
    Map<Long, Integer> counts = new TreeMap<>();
    for (; covered > 0; covered--) {
      counts.merge(toDisk(unsynced.remove()), 1, Integer::sum);
    }
    return counts;
  }

  void crash(RandomGenerator random) {
    int kept = random.nextInt(unsynced.size() + 1);
    Iterator<Unsynced> each = unsynced.iterator();
    for (int i = 0; i < kept; i++) {
      toDisk(each.next());
    }
    unsynced.clear();
    covered = 0;
    for (Group group : groups.values()) {
      group.written = group.durable.copy();
      group.store.crash();
    }
  }

  private long toDisk(Unsynced next) {
    group(next.group).durable.apply(next.record);
    listener.onDurable(next.group, next.record);
    return next.group;
  }
}
