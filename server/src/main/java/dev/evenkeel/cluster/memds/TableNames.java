package dev.evenkeel.cluster.memds;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Serves recent changes to table names to nodes that are not MemDS servers. Such a node knows all
/// names as of some slot of the system partition, and receives the names created, changed or
/// deleted since then. One response therefore covers every name its clients are waiting for, and
/// looking up a nonexistent table costs no more than any other lookup. Thread-safe.
public final class TableNames {
  /// Maximum number of retained changes. A node that needs older ones queries the system partition
  /// instead.
  private final int retainedMax;

  private final ReentrantLock lock = new ReentrantLock();

  /// Changes by stored key, oldest first. Invariant: contains every change in the slots `(floor,
  /// position]`.
  private final SequencedMap<Bytes, Change> changes = new LinkedHashMap<>();

  private long floor;
  private long position;

  /// @param slot the change was made at or before this slot
  /// @param item the catalogue item, or null if it was deleted
  private record Change(long slot, @Nullable BinaryItem item) {}

  public TableNames(int retainedMax) {
    this.retainedMax = retainedMax;
  }

  /// Records the changes after slot `since` that this node received from the system partition.
  public void learn(long since, MultiReadOutcome.Updates updates) {
    lock.lock();
    try {
      if (updates.slot() <= position) {
        return;
      }
      long from = updates.isComplete() ? since : updates.slot();
      if (from > position) {
        changes.clear();
        floor = from;
      }
      position = updates.slot();
      for (int i = 0; i < updates.keys().size(); i++) {
        changes.putLast(updates.keys().get(i), new Change(position, updates.items().get(i)));
      }
      while (changes.size() > retainedMax) {
        floor = changes.pollFirstEntry().getValue().slot;
      }
    } finally {
      lock.unlock();
    }
  }

  /// Returns the changes after a slot, or null if they are not known locally or do not fit in one
  /// message.
  public MultiReadOutcome.@Nullable Updates since(long slot) {
    lock.lock();
    try {
      if (slot < floor || slot > position) {
        return null;
      }
      List<Bytes> keys = new ArrayList<>(0);
      List<@Nullable BinaryItem> items = new ArrayList<>(0);
      long bytes = 0;
      for (Map.Entry<Bytes, Change> each : changes.reversed().entrySet()) {
        if (each.getValue().slot <= slot) {
          break;
        }
        keys.add(each.getKey());
        items.add(each.getValue().item);
        bytes += BinaryItem.sizeOf(each.getValue().item);
      }
      return bytes > MultiReadOutcome.Updates.PAGE_BYTES
          ? null
          : new MultiReadOutcome.Updates(position, true, keys, items);
    } finally {
      lock.unlock();
    }
  }
}
