package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Caches the system table items that share a key prefix. Each access reads only the changes since
/// the previous one. Methods block.
final class PrefixCache {
  private final SystemTable items;
  private final String prefix;
  private final ReentrantLock lock = new ReentrantLock();

  /// The items by key, as of [#position]. This field and the next are guarded by `lock`.
  private final Map<String, BinaryItem> cached = new TreeMap<>();

  private long position;

  PrefixCache(SystemTable items, String prefix) {
    this.items = items;
    this.prefix = prefix;
  }

  /// Returns the current items, sorted by key.
  List<BinaryItem> all() {
    lock.lock();
    try {
      SystemTable.Updates updates = items.updates(position);
      if (updates.isComplete()) {
        cached.keySet().removeIf(updates.isDeleted());
        updates.changed().forEach(this::put);
      } else {
        cached.clear();
        items.all().forEach(this::put);
      }
      position = updates.position();
      return List.copyOf(cached.values());
    } finally {
      lock.unlock();
    }
  }

  private void put(BinaryItem item) {
    if (item.get(SystemTable.KEY) instanceof AttributeValue.S(var key) && key.startsWith(prefix)) {
      cached.put(key, item);
    }
  }
}
