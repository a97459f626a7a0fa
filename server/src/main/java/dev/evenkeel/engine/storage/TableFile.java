package dev.evenkeel.engine.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/// One of RocksDB's sorted files. It is read on its own, so the block cache is never involved.
record TableFile(Path path, int level, long bytes, KeyRange keys, long entries, long tombstones) {
  static List<TableFile> all(RocksDB database) {
    return database.getLiveFilesMetaData().stream().map(TableFile::of).toList();
  }

  private static TableFile of(LiveFileMetaData file) {
    return new TableFile(
        Path.of(file.path(), file.fileName()),
        file.level(),
        file.size(),
        KeyRange.closed(file.smallestKey(), file.largestKey()),
        file.numEntries(),
        file.numDeletions());
  }

  String name() {
    return String.valueOf(path.getFileName());
  }

  /// Verifies every block, bypassing the page cache where the file system allows that.
  void verify() throws RocksDBException {
    try {
      verify(true);
    } catch (RocksDBException e) {
      if (RocksFailure.isCorruption(e)) {
        throw e;
      }
      verify(false);
    }
  }

  private void verify(boolean isDirect) throws RocksDBException {
    try (Options options = new Options().setUseDirectReads(isDirect);
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(path.toString());
      reader.verifyChecksum();
    }
  }

  /// Returns a range that covers all damaged blocks: the keys between the last that can be read
  /// from the start and the first that can be read from the end. It is empty if every key can be
  /// read.
  KeyRange gap() {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options);
        ReadOptions read = new ReadOptions().setFillCache(false)) {
      reader.open(path.toString());
      byte @Nullable [] before = null;
      byte @Nullable [] after = null;
      try (SstFileReaderIterator items = reader.newIterator(read)) {
        for (items.seekToFirst(); items.isValid(); items.next()) {
          before = items.key();
        }
        if (isAtEnd(items)) {
          return new KeyRange(keys.from(), keys.from());
        }
      }
      try (SstFileReaderIterator items = reader.newIterator(read)) {
        for (items.seekToLast(); items.isValid(); items.prev()) {
          after = items.key();
        }
      }
      return new KeyRange(
          before == null ? keys.from() : KeyRange.successor(before),
          Objects.requireNonNullElse(after, keys.to()));
    } catch (RocksDBException _) {
      // The footer or the index is damaged.
      return keys;
    }
  }

  /// An iterator becomes invalid both at the end and at a damaged block.
  private static boolean isAtEnd(SstFileReaderIterator items) {
    try {
      items.status();
      return true;
    } catch (RocksDBException _) {
      return false;
    }
  }
}
