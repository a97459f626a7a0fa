package dev.evenkeel.service.index;

import java.time.Duration;

/// Limits for global index propagation.
///
/// @param recordsMax maximum number of change records per batch
/// @param bytesMax size limit for a batch's records and, separately, for a backfill page; the last
///   item may exceed it
/// @param backfillItemsMax maximum number of items per backfill page
/// @param backlogMax approximate index lag, in changes, above which the table rejects writes
/// @param retryAfter delay before a failed batch is retried
/// @param linger how long changes are collected after a batch, unless a read is waiting for them
public record IndexOptions(
    int recordsMax,
    long bytesMax,
    int backfillItemsMax,
    long backlogMax,
    Duration retryAfter,
    Duration linger) {
  public static final IndexOptions DEFAULT =
      new IndexOptions(2_000, 512L << 10, 250, 100_000, Duration.ofMillis(50), Duration.ZERO);

  private static final Duration LINGER = Duration.ofMillis(20);

  /// A batch must fit in one log record, so `bytesMax` is limited to a small fraction of it. A
  /// batch holds both records and a page, and each entry's stored key repeats its key attributes at
  /// up to twice their size.
  private static final int LOG_RECORD_DIVISOR = 8;

  /// Returns a copy whose batches fit into log records of the given maximum size.
  public IndexOptions within(int logRecordBytesMax) {
    return new IndexOptions(
        recordsMax,
        Math.min(bytesMax, logRecordBytesMax / LOG_RECORD_DIVISOR),
        backfillItemsMax,
        backlogMax,
        retryAfter,
        linger);
  }

  /// Each batch costs a replicated write for each index. If reads wait for the index, no client
  /// sees its lag, so the returned copy combines more changes into a batch.
  public IndexOptions withReadsWaiting(Duration indexWait) {
    return new IndexOptions(
        recordsMax,
        bytesMax,
        backfillItemsMax,
        backlogMax,
        retryAfter,
        indexWait.isZero() ? Duration.ZERO : LINGER);
  }
}
