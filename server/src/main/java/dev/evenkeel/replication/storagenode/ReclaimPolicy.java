package dev.evenkeel.replication.storagenode;

import java.time.Duration;

/// Decides when deleted data is worth a compaction, on a node that has enough disk space. A pass
/// may rewrite the whole store, so it must free a fixed share of it. Not thread-safe.
final class ReclaimPolicy {
  /// How often to call [#next].
  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final long DELETED_BYTES_MIN = 16 << 20;
  private static final int STORE_DIVISOR = 10;

  /// A smaller deletion than this does not cause a compaction when it is flushed.
  private static final long FLUSHED_BYTES_MIN = 64 << 20;

  /// The store's estimate can be far too high, so passes that rely on it rewrite no more than this
  /// per interval on average.
  private static final long REWRITTEN_BYTES_MAX = 20 << 20;

  /// A larger store holds a small share of overwritten values.
  private static final long SMALL_STORE_BYTES = 1L << 30;

  private boolean isIdle;

  /// The least size of the store since the last pass.
  private long leastStoreBytes;

  private long lastItemBytes;

  /// The greatest size of the items since the last pass, and since the last flush or pass.
  private long peakSincePass;

  private long peakSinceFlush;
  private long intervalsSincePass;

  enum Action {
    NONE,
    FLUSH,
    COMPACT
  }

  /// @param peakItemBytes the greatest size of the node's items during the interval
  /// @param deletedBytes the store's estimate, which also covers queues and change records
  Action next(long itemBytes, long peakItemBytes, long storeBytes, long deletedBytes) {
    boolean isShrinking = Math.max(lastItemBytes, peakItemBytes) - itemBytes > itemBytes / 100;
    lastItemBytes = itemBytes;
    peakSincePass = Math.max(peakSincePass, peakItemBytes);
    peakSinceFlush = Math.max(peakSinceFlush, peakItemBytes);
    intervalsSincePass++;
    long worthwhile = Math.max(DELETED_BYTES_MIN, storeBytes / STORE_DIVISOR);
    leastStoreBytes = Math.min(leastStoreBytes, storeBytes);
    long neededBytes = Math.max(itemBytes, leastStoreBytes);
    boolean isOverwritten =
        isIdle
            && storeBytes <= SMALL_STORE_BYTES
            && storeBytes - neededBytes >= Math.max(DELETED_BYTES_MIN, neededBytes / 2);
    isIdle = false;
    if (isOverwritten
        || (!isShrinking && peakSincePass - itemBytes >= worthwhile)
        || (deletedBytes >= worthwhile && intervalsSincePass * REWRITTEN_BYTES_MAX >= storeBytes)) {
      return Action.COMPACT;
    }
    if (peakSinceFlush - itemBytes >= FLUSHED_BYTES_MIN) {
      peakSinceFlush = itemBytes;
      return Action.FLUSH;
    }
    return Action.NONE;
  }

  /// Lets the next decision also remove the overwritten values of a small store.
  void onIdle() {
    isIdle = true;
  }

  void onCompacted() {
    leastStoreBytes = Long.MAX_VALUE;
    peakSincePass = lastItemBytes;
    peakSinceFlush = lastItemBytes;
    intervalsSincePass = 0;
  }
}
