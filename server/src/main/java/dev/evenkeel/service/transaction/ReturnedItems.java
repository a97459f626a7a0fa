package dev.evenkeel.service.transaction;

import dev.evenkeel.cluster.message.MultiReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Bounds the items that the partitions of one transaction return, as they arrive. Each partition
/// checks only its own part against the size limit. Thread-safe.
final class ReturnedItems {
  private final AtomicLong bytes = new AtomicLong();
  private final LongConsumer reserve;

  /// @param reserve receives the total size of the items; throws an ApiException if there is no
  ///   memory for them
  ReturnedItems(LongConsumer reserve) {
    this.reserve = reserve;
  }

  /// Returns the outcome, or a rejection in its place.
  MultiReadOutcome ofRead(MultiReadOutcome outcome) {
    @Nullable ApiException error =
        outcome instanceof MultiReadOutcome.Items(_, var items)
            ? add(items.stream().mapToLong(BinaryItem::weightOf).sum())
            : null;
    return error == null ? outcome : new ReadRejected(error);
  }

  WriteOutcome ofPrepare(WriteOutcome outcome) {
    @Nullable ApiException error =
        outcome instanceof WriteOutcome.Canceled canceled ? add(canceled.itemBytes()) : null;
    return error == null ? outcome : new WriteOutcome.Rejected(error);
  }

  private @Nullable ApiException add(long more) {
    long total = bytes.addAndGet(more);
    if (total > Limits.TRANSACTION_BYTES_MAX) {
      return ApiException.responseTooLarge();
    }
    try {
      reserve.accept(total);
      return null;
    } catch (ApiException shortage) {
      return shortage;
    }
  }
}
