package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.frontend.api.wire.ResponseBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Reads items in parallel for one response, keeping them in arrival order while the memory budget
/// allows.
///
/// An item's size is unknown until it is read, so many concurrent reads could use a lot of memory
/// before the first is dropped. Concurrency therefore starts low, and each small item that arrives
/// permits two more reads.
public final class ParallelReads {
  /// The outcome for an item that did not fit in the budget.
  static final ReadOutcome OVER_BUDGET = new ReadFailed("there is no room for another item");

  /// Reading stops after this many items are dropped. A single dropped item may just be unusually
  /// large.
  private static final int DROPPED_MAX = 3;

  private static final int INITIAL_CONCURRENCY = 8;
  private static final int SMALL_BYTES = 16 << 10;

  private final AdmittedRouter router;
  private final ResponseBudget budget;
  private final long bytesMax;

  /// The total size of the items kept.
  private final AtomicLong bytes = new AtomicLong();

  private final AtomicInteger dropped = new AtomicInteger();

  /// Limits the number of concurrent reads.
  private final Semaphore permits = new Semaphore(INITIAL_CONCURRENCY);

  /// @param bytesMax the limit on the total size of all items
  public ParallelReads(AdmittedRouter router, ResponseBudget budget, long bytesMax) {
    this.router = router;
    this.budget = budget;
    this.bytesMax = bytesMax;
  }

  /// Waits for a permit, then starts reading an item. Blocks, so call it from a virtual thread.
  ///
  /// @param done completed with the outcome, or with [#OVER_BUDGET]
  public void read(
      TableSchema table,
      ItemKeys.Key key,
      boolean consistent,
      CompletableFuture<ReadOutcome> done) {
    permits.acquireUninterruptibly();
    if (dropped.get() >= DROPPED_MAX) {
      permits.release();
      done.complete(OVER_BUDGET);
      return;
    }
    router.read(
        table,
        key.partition(),
        key.sort(),
        consistent,
        outcome -> {
          done.complete(tryKeep(outcome) ? outcome : OVER_BUDGET);
          permits.release(isSmall(outcome) ? 2 : 1);
        });
  }

  private static boolean isSmall(ReadOutcome outcome) {
    return !(outcome instanceof ReadOutcome.Item(var item))
        || BinaryItem.weightOf(item) < SMALL_BYTES;
  }

  private boolean tryKeep(ReadOutcome outcome) {
    if (!(outcome instanceof ReadOutcome.Item(var item)) || item == null) {
      return true;
    }
    long total = bytes.addAndGet(item.weight());
    if (total <= bytesMax && budget.reserveItems(total)) {
      return true;
    }
    bytes.addAndGet(-item.weight());
    dropped.incrementAndGet();
    return false;
  }
}
