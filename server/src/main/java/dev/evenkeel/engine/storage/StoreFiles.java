package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;

/// The files of an on-disk store. Thread-safe. All methods block on the disk in native code.
public interface StoreFiles {
  /// Reads the start of a file in the store's directory, bypassing the page cache.
  @FunctionalInterface
  interface UncachedReader {
    byte[] read(String name, int bytes) throws IOException;
  }

  /// Returns the size of each file that the store needs, by name.
  SortedMap<String, Long> list() throws IOException;

  /// Reads a file from the device and verifies its checksums. Does nothing if the store no longer
  /// needs the file.
  ///
  /// @throws CorruptStoreException if the file is damaged; the store's listener is notified too
  void verify(String name, UncachedReader reader) throws IOException;

  /// Returns the keys that the damage may have made unreadable. Damage to the store's metadata
  /// affects all keys.
  List<KeyRange> unreadable(CorruptStoreException damage) throws IOException;
}
