package dev.evenkeel.engine.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A map from byte strings to byte strings, sorted in unsigned byte order, that holds one node's
/// items. See the package documentation for durability, threading and failures.
///
/// Arrays are shared, not copied, so neither side may modify one after it is passed or returned.
/// Ranges are `[from, to)`, and a range is empty unless `from` is less than `to`.
public interface ItemStore extends AutoCloseable {
  /// Returns the key's latest value, or null if it has none. May block on the disk.
  ///
  /// @throws IOException if the block that would hold the key is unreadable or corrupt
  byte @Nullable [] get(byte[] key) throws IOException;

  /// Looks up a key in memory only, without blocking on the disk. [Lookup#ABSENT] is as definitive
  /// as a null from [#get]; any uncertain case returns [Lookup#ON_DISK].
  Lookup lookup(byte[] key);

  /// Creates an empty batch for this store.
  Batch batch();

  /// Creates an empty bulk writer for this store. May block on the disk.
  default BulkWriter bulkWriter() throws IOException {
    return new BatchBulk(this, batch());
  }

  /// Applies the batch's changes atomically and in order. They are visible on return and durable
  /// after the next [#flush]. The batch can then be cleared and reused. Never blocks on the disk.
  /// If this method throws, no change is applied.
  ///
  /// @throws StalledStoreException if the write would have to wait for flushes or compactions
  /// @throws StoppedStoreException if the store no longer accepts writes
  /// @throws IOException if the store temporarily rejects writes, for example because the disk is
  ///   full
  void write(Batch batch) throws IOException;

  /// Applies the batch like [#write], but blocks during a write stall instead of failing. For
  /// background threads.
  void writeBlocking(Batch batch) throws IOException;

  /// Opens a cursor over a snapshot of the range; later writes are not visible to it. The cursor
  /// starts before the first item.
  Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException;

  /// Opens an ascending cursor that does not fill the cache, so that a large one-time scan does not
  /// evict frequently read data. It reads every entry, and relies on nothing that other cursors
  /// have found.
  default Cursor scanOnce(byte[] from, byte[] to) throws IOException {
    return scan(from, to, false);
  }

  /// Opens a cursor like [#scan] that reads only from memory. It stops early instead of blocking on
  /// the disk; see [Cursor#isCutShort].
  Cursor scanMemory(byte[] from, byte[] to, boolean descending);

  /// Opens a cursor like [#scan] or [#scanMemory] whose snapshot covers the whole store, for
  /// [Cursor#lookup].
  default Cursor scanWithLookups(byte[] from, byte[] to, boolean descending, boolean isMemoryOnly)
      throws IOException {
    return isMemoryOnly ? scanMemory(from, to, descending) : scan(from, to, descending);
  }

  /// Blocks until all earlier writes are durable.
  void flush() throws IOException;

  /// Makes no write durable before the log's records that preceded it.
  default void follow(PrecedingLog log) {}

  /// Frees the disk space of deleted and replaced values. Blocks, for hours if the store is large,
  /// but ends soon after [#retire].
  default void compact() throws IOException {}

  /// Estimates the disk space that running compactions and files awaiting deletion use temporarily.
  default long transientBytes() {
    return 0;
  }

  /// Estimates the space that [#compact] would free. May block on the disk.
  default long deletedBytes() throws IOException {
    return 0;
  }

  /// Adapts the speed of flushes and compactions to the load since the last call. Call this a few
  /// times per second, from one thread at a time. They run at full speed until the first call.
  ///
  /// @param nanos the time on the monotonic clock
  default void pace(long nanos) {}

  /// Lets flushes and compactions run at full speed until the next call of [#pace].
  default void stopPacing() {}

  /// Whether the store has a flush or compaction backlog. Background work should then wait, so that
  /// urgent writes are not stalled.
  default boolean isBusy() {
    return false;
  }

  /// Returns the approximate size of the range in memory and on disk, after compression.
  long approximateBytes(byte[] from, byte[] to);

  /// Returns the store's files, or null if it has none.
  default @Nullable StoreFiles files() {
    return null;
  }

  /// Returns the store's current resource usage.
  StoreGauges gauges();

  /// Makes new calls fail or report a cache miss. Open cursors remain usable.
  ///
  /// @return whether no cursor is open and no call is in progress, so that the store may be closed
  boolean retire();

  /// Closes the store without flushing. Call [#flush] first to make writes durable.
  ///
  /// @throws IllegalStateException if a cursor is still open or a call is in progress
  @Override
  void close();
}
