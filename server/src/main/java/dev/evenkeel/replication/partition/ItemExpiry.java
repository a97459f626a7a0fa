package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Replication;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Implements Time to Live (TTL): decides when items expire, and maintains the entries that map
/// each second to the items that expire in it.
///
/// An item expires if its TTL attribute is a number of epoch seconds that is in the past, by no
/// more than five years. With any other value it never expires.
///
/// Source: [Time to
/// live](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/howitworks-ttl.html)
public final class ItemExpiry {
  /// Marks an item without a valid expiry time.
  static final long NEVER = -1;

  /// Later times do not fit in an expiry entry and will never be reached.
  private static final BigDecimal SECONDS_MAX = BigDecimal.valueOf(Long.MAX_VALUE >> 1);

  private static final byte[] EMPTY = new byte[0];

  /// The item that exceeds this size is the last of its page.
  private static final int PAGE_BYTES = 1 << 20;

  private ItemExpiry() {}

  /// Returns the item's expiry time in epoch seconds, or [#NEVER] if it does not expire.
  static long second(@Nullable BinaryItem item, String attribute) {
    return item != null
            && item.get(attribute) instanceof AttributeValue.N(var seconds)
            && seconds.signum() > 0
            && seconds.compareTo(SECONDS_MAX) < 0
        ? seconds.longValue()
        : NEVER;
  }

  /// Whether the item has expired and should be deleted.
  ///
  /// @param attribute null if TTL is disabled
  /// @param now the current time in epoch seconds
  public static boolean isDue(@Nullable BinaryItem item, @Nullable String attribute, long now) {
    if (attribute == null) {
      return false;
    }
    long second = second(item, attribute);
    return second >= firstDue(now) && second <= now;
  }

  /// Returns the time up to which a partition's items have expired, in epoch seconds. A global
  /// table uses its floor, because a later renewal may still be on its way from another region.
  ///
  /// @param floor in epoch microseconds
  public static long clock(PartitionSchema schema, long floor, long now) {
    @Nullable Replication replication = schema.replication();
    if (replication == null) {
      return now;
    }
    return replication.sweeps() ? Math.min(now, TimeUnit.MICROSECONDS.toSeconds(floor)) : 0;
  }

  /// Returns the earliest expiry time that still causes a deletion. Nothing is due at time 0; see
  /// [#clock].
  static long firstDue(long now) {
    return Math.max(1, now - Limits.EXPIRY_AGE_SECONDS_MAX);
  }

  /// Updates the item's expiry entry if its expiry time has changed.
  ///
  /// @param key the item's stored key
  static void change(
      long group, byte[] key, Change change, String attribute, List<Command.Mutation> mutations) {
    long oldSecond = second(change.before, attribute);
    long newSecond = second(change.after, attribute);
    if (oldSecond == newSecond) {
      return;
    }
    if (oldSecond != NEVER) {
      mutations.add(new Command.Mutation.Delete(StoredKeys.expiryEntry(group, oldSecond, key)));
    }
    if (newSecond != NEVER) {
      mutations.add(entry(group, newSecond, key));
    }
  }

  /// The old and new versions of an item; null if it does not exist.
  record Change(@Nullable BinaryItem before, @Nullable BinaryItem after) {}

  static Command.Mutation.Put entry(long group, long second, byte[] key) {
    return new Command.Mutation.Put(StoredKeys.expiryEntry(group, second, key), EMPTY);
  }

  /// A page of items whose expiry entries are due.
  ///
  /// @param items from the applied state; their expiry time may have been extended since
  /// @param oldestSecond the time of the first entry, even if its item no longer exists; −1 if
  ///   there are no entries
  /// @param next the key at which to continue; empty if there are no more entries
  @SuppressWarnings("ArrayRecordComponent")
  public record Page(List<BinaryItem> items, long oldestSecond, byte[] next) {}

  /// Reads a page of expired items. Blocks on disk I/O.
  ///
  /// @param from the previous page's `next` key, or empty to start at the beginning
  /// @param now the current time in epoch seconds
  public static Page due(
      ItemStore store, Partition partition, byte[] from, long now, int entriesMax)
      throws IOException {
    StoredKeys.Range range = StoredKeys.expiryEntries(partition.group(), firstDue(now), now + 1);
    List<BinaryItem> items = new ArrayList<>();
    long oldest = NEVER;
    byte[] next = EMPTY;
    byte[] start = from.length == 0 ? range.from() : from;
    try (Cursor cursor = store.scan(start, range.to(), false)) {
      long bytes = 0;
      for (int seen = 0; next.length == 0 && cursor.next(); seen++) {
        byte[] item = store.get(StoredKeys.expiringItem(partition.table(), cursor.key()));
        if (item != null) {
          items.add(BinaryItem.wrap(item));
          bytes += item.length;
        }
        oldest = seen == 0 ? StoredKeys.expirySecond(cursor.key()) : oldest;
        next =
            seen + 1 == entriesMax || bytes >= PAGE_BYTES
                ? StoredKeys.successor(cursor.key())
                : EMPTY;
      }
    }
    return new Page(items, oldest, next);
  }
}
