package dev.evenkeel.engine.storage;

/// A snapshot of a store's resource usage.
///
/// @param keys the approximate number of keys
/// @param memtableBytes data written but not yet flushed, which would have to be replayed after a
///   crash
/// @param tableReaderBytes indexes and filters, which stay in memory
/// @param fileBytes data files on disk
/// @param pendingCompactionBytes estimated amount of data waiting for compaction
/// @param stalledWrites whether writes are currently delayed or stopped
/// @param writeStalls writes rejected with a [StalledStoreException] since the store was opened
/// @param cacheHits memory-only lookups and scans that succeeded since the store was opened
/// @param cacheMisses those that needed a file
public record StoreGauges(
    long keys,
    long memtableBytes,
    long tableReaderBytes,
    long fileBytes,
    long pendingCompactionBytes,
    boolean stalledWrites,
    long writeStalls,
    long cacheHits,
    long cacheMisses) {
  /// The gauges of a closed store.
  static final StoreGauges NONE = new StoreGauges(0, 0, 0, 0, 0, false, 0, 0, 0);
}
