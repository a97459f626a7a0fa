package dev.evenkeel.api.item;

import dev.evenkeel.api.wire.AnswerRoom;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.model.TableSchema;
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
public final class ReadsAtOnce {
  /// The outcome for an item that did not fit in the budget.
  static final ReadOutcome NO_ROOM = new Unreadable("there is no room for another item");

  /// Reading stops after this many items are dropped. A single dropped item may just be unusually
  /// large.
  private static final int REFUSED_MAX = 3;

  private static final int AT_ONCE_FIRST = 8;
  private static final int SMALL_BYTES = 16 << 10;

  private final AdmittedRouter router;
  private final AnswerRoom room;
  private final long bytesMax;

  /// The total size of the items kept.
  private final AtomicLong bytes = new AtomicLong();

  private final AtomicInteger refused = new AtomicInteger();

  /// Limits the number of concurrent reads.
  private final Semaphore permits = new Semaphore(AT_ONCE_FIRST);

  /// @param bytesMax the limit on the total size of all items
  public ReadsAtOnce(AdmittedRouter router, AnswerRoom room, long bytesMax) {
    this.router = router;
    this.room = room;
    this.bytesMax = bytesMax;
  }

  /// Waits for a permit, then starts reading an item. Blocks, so call it from a virtual thread.
  ///
  /// @param done completed with the outcome, or with [#NO_ROOM]
  public void read(
      TableSchema table,
      ItemKeys.Key key,
      boolean consistent,
      CompletableFuture<ReadOutcome> done) {
    permits.acquireUninterruptibly();
    if (refused.get() >= REFUSED_MAX) {
      permits.release();
      done.complete(NO_ROOM);
      return;
    }
    router.read(
        table,
        key.partition(),
        key.sort(),
        consistent,
        outcome -> {
          done.complete(isKept(outcome) ? outcome : NO_ROOM);
          permits.release(isSmall(outcome) ? 2 : 1);
        });
  }

  private static boolean isSmall(ReadOutcome outcome) {
    return !(outcome instanceof ReadOutcome.Item(var item))
        || BinaryItem.sizeOf(item) < SMALL_BYTES;
  }

  private boolean isKept(ReadOutcome outcome) {
    if (!(outcome instanceof ReadOutcome.Item(var item)) || item == null) {
      return true;
    }
    long together = bytes.addAndGet(item.size());
    if (together <= bytesMax && room.holdItems(together)) {
      return true;
    }
    bytes.addAndGet(-item.size());
    refused.incrementAndGet();
    return false;
  }
}
