package dev.evenkeel.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// An ordered map from byte strings to byte strings in unsigned byte order: what one node keeps of
/// its items. The package's documentation holds the rules of durability, threads and failure.
///
/// Arrays are handed over, not copied: neither side changes one after it was passed or returned.
/// Ranges are `[from, to)`; a range whose `from` is not below its `to` is empty.
public interface ItemStore extends AutoCloseable {
  /// The newest value of the key, or null when there is none. May wait for the disk.
  ///
  /// @throws IOException when the block that should hold the key cannot be read or does not verify
  byte @Nullable [] get(byte[] key) throws IOException;

  /// What memory alone can say about the key; never waits for the disk. [Lookup#ABSENT] is as
  /// certain as a null of [#get]: whatever leaves a doubt is [Lookup#ON_DISK].
  Lookup lookup(byte[] key);

  /// A new, empty batch of this store.
  Batch batch();

  /// A new, empty bulk of this store. May wait for the disk.
  default Bulk bulk() throws IOException {
    return new BatchBulk(this, batch());
  }

  /// Applies the batch atomically, in the order of its calls. It is visible when this returns, and
  /// durable after the next [#flush]. The batch can be cleared and used again. Never waits for the
  /// disk.
  ///
  /// @throws StalledStoreException when it would have to, since the store is behind in writing out
  /// @throws StoppedStoreException when the store takes no writes any more
  /// @throws IOException when it takes none for now, for instance because the disk is full; in all
  ///   these cases nothing of the batch is applied
  void write(Batch batch) throws IOException;

  /// The same, but waits where the store is behind: for a thread that nobody waits for.
  void writeInTime(Batch batch) throws IOException;

  /// Opens a cursor over the range as it is now; later writes do not show in it. The cursor stands
  /// before its first item.
  Cursor scan(byte[] from, byte[] to, boolean descending) throws IOException;

  /// The same in ascending order, for whoever copies much and reads it once: what others read again
  /// and again stays in memory.
  default Cursor scanOnce(byte[] from, byte[] to) throws IOException {
    return scan(from, to, false);
  }

  /// The same as [#scan] over what memory holds: the walk never waits for the disk, and ends before
  /// its range does where that would be needed, see [Cursor#isCutShort].
  Cursor scanMemory(byte[] from, byte[] to, boolean descending);

  /// Returns when everything written before the call is durable.
  void flush() throws IOException;

  /// Whether it has enough to write out already: work that can wait should, so that the store takes
  /// what cannot.
  default boolean isBusy() {
    return false;
  }

  /// About how many bytes the range takes, in memory and on disk, after compression.
  long approximateBytes(byte[] from, byte[] to);

  /// What the store uses at this moment.
  StoreGauges gauges();

  /// From now on calls fail, or know nothing. Cursors that are open go on.
  ///
  /// @return whether none is open, nor a call in progress: then the store may be closed
  boolean retire();

  /// Closes without making anything durable: call [#flush] first.
  ///
  /// @throws IllegalStateException when a cursor is still open, or a call in progress
  @Override
  void close();
}
