package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Caches the system table items that share a key prefix. Each access reads only the changes since
/// the previous one. Methods block.
final class PrefixCache<T> {
  private final SystemTable items;
  private final String prefix;
  private final Codec<T> codec;
  private final ReentrantLock lock = new ReentrantLock();

  /// The items by key, as of [#position]. This field and the next are guarded by `lock`.
  private final Map<String, BinaryItem> cached = new TreeMap<>();

  private long position;

  PrefixCache(SystemTable items, String prefix, Codec<T> codec) {
    this.items = items;
    this.prefix = prefix;
    this.codec = codec;
  }

  /// Returns the current records, sorted by key.
  List<Stored<T>> all() {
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
      return cached.values().stream().map(codec::decode).toList();
    } finally {
      lock.unlock();
    }
  }

  private void put(BinaryItem item) {
    String key = SystemTable.key(item);
    if (key.startsWith(prefix)) {
      cached.put(key, item);
    }
  }
}
