package dev.evenkeel.engine.storage;

import java.io.IOException;

/// Iterates over a snapshot of a key range. Not thread-safe. Always close a cursor, because it
/// prevents old versions from being reclaimed while it is open.
public interface Cursor extends AutoCloseable {
  /// Advances to the next item and returns whether there is one.
  ///
  /// @throws IOException if a block is unreadable or corrupt; the scan is then incomplete and the
  ///   cursor unusable
  boolean next() throws IOException;

  /// Key of the current item; valid after [#next] returned true.
  byte[] key();

  /// Value of the current item; valid after [#next] returned true.
  byte[] value();

  /// Whether an [ItemStore#scanMemory] cursor stopped early because the next item is on disk. Valid
  /// after [#next] returned false.
  boolean isCutShort();

  /// Makes [#next] pause after it has visited about this many more entries, including deleted ones
  /// and old versions. Each slice may run on another thread, which must not park during it. Not for
  /// [ItemStore#scanOnce].
  default void startSlice(int entries) {}

  /// Whether [#next] returned false because the slice has ended. The next slice continues the scan.
  default boolean isPaused() {
    return false;
  }

  /// Returns how many deleted entries the current slice has stepped over.
  default long skippedTombstones() {
    return 0;
  }

  /// Reads any key of the store from this cursor's snapshot. Only for [ItemStore#scanWithLookups].
  ///
  /// @return [Lookup#ON_DISK] only if the cursor is limited to memory
  Lookup lookup(byte[] key) throws IOException;

  /// Moves back before the first item of the same snapshot.
  void rewind();

  @Override
  void close();
}
