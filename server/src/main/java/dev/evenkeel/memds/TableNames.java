package dev.evenkeel.memds;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.TogetherOutcome;
import dev.evenkeel.model.AttributeValue.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// What tables are called, for nodes that are no MemDS servers. Such a node knows all names as of
/// some slot of the system partition, and is told those that have come, changed or gone since. So
/// one answer serves every name that its clients wait for, and a table that does not exist costs
/// what any other does. Any thread.
public final class TableNames {
  /// Then the oldest are forgotten: whoever has not asked since asks the system partition.
  static final int KEPT_MAX = 256;

  private final ReentrantLock lock = new ReentrantLock();

  /// By stored key, the latest last. Invariant: all that changed in the slots `(floor, position]`.
  private final SequencedMap<Bytes, Change> changes = new LinkedHashMap<>();

  private long floor;
  private long position;

  /// @param slot it was made there, or before
  /// @param item of the catalogue; null where it was deleted
  private record Change(long slot, @Nullable BinaryItem item) {}

  /// Takes in what the system partition has told this node of the time behind a slot.
  public void learn(long since, TogetherOutcome.News news) {
    lock.lock();
    try {
      if (news.slot() <= position) {
        return;
      }
      long from = news.isWhole() ? since : news.slot();
      if (from > position) {
        changes.clear();
        floor = from;
      }
      position = news.slot();
      for (int i = 0; i < news.keys().size(); i++) {
        changes.putLast(news.keys().get(i), new Change(position, news.items().get(i)));
      }
      while (changes.size() > KEPT_MAX) {
        floor = changes.pollFirstEntry().getValue().slot;
      }
    } finally {
      lock.unlock();
    }
  }

  /// What has changed behind a slot; null where that is not known here, or does not fit into one
  /// message.
  public TogetherOutcome.@Nullable News since(long slot) {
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
      return bytes > TogetherOutcome.News.PAGE_BYTES
          ? null
          : new TogetherOutcome.News(position, true, keys, items);
    } finally {
      lock.unlock();
    }
  }
}
