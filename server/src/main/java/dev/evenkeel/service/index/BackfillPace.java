package dev.evenkeel.service.index;

import java.util.function.LongSupplier;

/// Limits the backfill of one index from one table partition. While the partition serves clients,
/// pages are small and their rate is low, because a request may have to wait for a whole page on
/// every replica of the index. Not thread-safe. Times are on the monotonic clock.
final class BackfillPace {
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long BUSY_PAGE_BYTES = 32 << 10;
  private static final long BUSY_BYTES_PER_SECOND = 3 << 20;

  private final IndexOptions options;
  private final LongSupplier demand;
  private long lastDemand;
  private long busyUntil;
  private long nextPageAt;

  /// @param demand a total that grows with every client request to the partition
  BackfillPace(IndexOptions options, LongSupplier demand, long now) {
    this.options = options;
    this.demand = demand;
    this.lastDemand = demand.getAsLong();
    this.busyUntil = now;
    this.nextPageAt = now;
  }

  /// Returns the time before which no page may be read.
  long nextPageAt() {
    return nextPageAt;
  }

  /// Returns the size limit of the next page.
  long pageBytes(long now) {
    return isBusy(now) ? Math.min(options.bytesMax(), BUSY_PAGE_BYTES) : options.bytesMax();
  }

  void onPage(int items, long bytes, long now) {
    long nanos = items * NANOS_PER_SECOND / options.backfillItemsPerSecond();
    nextPageAt =
        now
            + (isBusy(now)
                ? Math.max(nanos, bytes * NANOS_PER_SECOND / BUSY_BYTES_PER_SECOND)
                : nanos);
  }

  /// Whether a client request has arrived within the last second.
  private boolean isBusy(long now) {
    long total = demand.getAsLong();
    if (total != lastDemand) {
      lastDemand = total;
      busyUntil = now + NANOS_PER_SECOND;
    }
    return busyUntil - now > 0;
  }
}
