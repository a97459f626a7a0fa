package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that a process needs for the system table, from the items that it has read
/// and written. Thread-safe.
final class RecordSizes {
  /// A record is kept as its item, as objects, and for a while as a change that other nodes fetch.
  private static final int BYTES_PER_ITEM_BYTE = 6;

  private static final int RECORD_BYTES = 1 << 10;

  private final Map<String, Integer> byKey = new ConcurrentHashMap<>();
  private final AtomicLong total = new AtomicLong();

  static long heapBytes(long items, long itemBytes) {
    return items * RECORD_BYTES + itemBytes * BYTES_PER_ITEM_BYTE;
  }

  long heapBytes() {
    return total.get();
  }

  void put(BinaryItem item) {
    int bytes = Math.toIntExact(heapBytes(1, item.bytes().length));
    total.addAndGet(bytes - orZero(byKey.put(SystemTable.key(item), bytes)));
  }

  void remove(String key) {
    total.addAndGet(-orZero(byKey.remove(key)));
  }

  void replaceAll(List<BinaryItem> items) {
    Set<String> keys = items.stream().map(SystemTable::key).collect(Collectors.toSet());
    byKey.keySet().stream().filter(key -> !keys.contains(key)).forEach(this::remove);
    items.forEach(this::put);
  }

  private static long orZero(@Nullable Integer bytes) {
    return bytes == null ? 0 : bytes;
  }
}
