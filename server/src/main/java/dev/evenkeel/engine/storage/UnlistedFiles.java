package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// Reads the sorted files that a store's manifest no longer lists; see [ClosedStore].
public final class UnlistedFiles {
  private static final int BATCH_BYTES = 1 << 20;

  private UnlistedFiles() {}

  /// Writes the pairs of the files into a temporary copy of their store, for a rescue. The result
  /// may have outdated or deleted pairs, because a file alone shows neither its deletions nor its
  /// age. A file that a crash has left unfinished is skipped.
  public static void copyInto(ItemStore copy, List<String> files) throws IOException {
    for (String file : files) {
      try (Options options = new Options();
          ReadOptions read = new ReadOptions();
          SstFileReader reader = new SstFileReader(options)) {
        reader.open(file);
        try (SstFileReaderIterator pairs = reader.newIterator(read)) {
          copy(pairs, copy);
        }
      } catch (RocksDBException _) {
        // The other files may still have the data.
      }
    }
  }

  private static void copy(SstFileReaderIterator pairs, ItemStore store) throws IOException {
    try (Batch batch = store.batch()) {
      long bytes = 0;
      for (pairs.seekToFirst(); pairs.isValid(); pairs.next()) {
        byte[] key = pairs.key();
        byte[] value = pairs.value();
        batch.put(key, value);
        bytes += (long) key.length + value.length;
        if (bytes >= BATCH_BYTES) {
          store.writeBlocking(batch);
          batch.clear();
          bytes = 0;
        }
      }
      store.writeBlocking(batch);
    }
  }
}
