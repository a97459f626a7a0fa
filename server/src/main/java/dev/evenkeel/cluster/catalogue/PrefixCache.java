package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.cluster.catalogue.SystemRecord.Stored;
import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Caches the system records with certain key prefixes. Each access reads and decodes only the
/// changes since the previous one. Methods block.
public final class PrefixCache<T> {
  private final SystemTable items;
  private final List<String> prefixes;
  private final Function<BinaryItem, Stored<T>> decoder;
  private final Consumer<String> onDeleted;
  private final ReentrantLock lock = new ReentrantLock();

  /// The records by key, as of [#position]. This field and the next are guarded by `lock`.
  private final Map<String, Stored<T>> cached = new TreeMap<>();

  private long position;

  /// @param onDeleted receives the key of each cached record that is deleted
  public PrefixCache(
      SystemTable items,
      List<String> prefixes,
      Function<BinaryItem, Stored<T>> decoder,
      Consumer<String> onDeleted) {
    this.items = items;
    this.prefixes = prefixes;
    this.decoder = decoder;
    this.onDeleted = onDeleted;
  }

  /// Returns the current records, sorted by key.
  public List<Stored<T>> all() {
    lock.lock();
    try {
      SystemTable.Updates updates = items.updatesOrAll(position, cached::keySet);
      for (String key : updates.deleted()) {
        if (cached.remove(key) != null) {
          onDeleted.accept(key);
        }
      }
      updates.changed().forEach(this::put);
      position = updates.position();
      return List.copyOf(cached.values());
    } finally {
      lock.unlock();
    }
  }

  private void put(BinaryItem item) {
    String key = SystemTable.key(item);
    @Nullable Stored<T> before = cached.get(key);
    if (prefixes.stream().anyMatch(key::startsWith)
        && (before == null || !before.item().equals(item))) {
      cached.put(key, decoder.apply(item));
    }
  }
}
