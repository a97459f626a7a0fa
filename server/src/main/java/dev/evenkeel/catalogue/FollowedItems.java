package dev.evenkeel.catalogue;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;

/// Caches the system table items that share a key prefix. Each access reads only the changes since
/// the previous one. Methods block.
final class FollowedItems {
  private final SystemTable items;
  private final String prefix;
  private final ReentrantLock following = new ReentrantLock();

  /// The items by key, as of [#position]. This field and the next are guarded by `lock`.
  private final Map<String, BinaryItem> known = new TreeMap<>();

  private long position;

  FollowedItems(SystemTable items, String prefix) {
    this.items = items;
    this.prefix = prefix;
  }

  /// Returns the current items, sorted by key.
  List<BinaryItem> all() {
    following.lock();
    try {
      SystemTable.News news = items.news(position);
      if (news.isWhole()) {
        known.keySet().removeIf(news.isGone());
        news.changed().forEach(this::take);
      } else {
        known.clear();
        items.all().forEach(this::take);
      }
      position = news.position();
      return List.copyOf(known.values());
    } finally {
      following.unlock();
    }
  }

  private void take(BinaryItem item) {
    if (item.get(SystemTable.KEY) instanceof AttributeValue.S(var key) && key.startsWith(prefix)) {
      known.put(key, item);
    }
  }
}
