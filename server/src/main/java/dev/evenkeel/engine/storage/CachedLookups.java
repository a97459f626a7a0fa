package dev.evenkeel.engine.storage;

import org.jspecify.annotations.Nullable;
import org.rocksdb.Holder;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Reads keys from RocksDB's memtables and block cache, without touching the disk. Thread-safe.
///
/// `get` is the cheaper call for a hit, but reports a miss with an exception that costs as much as
/// the lookup. After a miss, the next few lookups therefore start with `keyMayExist`.
final class CachedLookups {
  private static final int LOOKUPS_AFTER_MISS = 8;

  private final RocksDB database;
  private final ReadOptions memoryTier;

  /// Only a hint, so threads may race on it.
  private int missesExpected;

  CachedLookups(RocksDB database, ReadOptions memoryTier) {
    this.database = database;
    this.memoryTier = memoryTier;
  }

  Lookup lookup(byte[] key) {
    if (missesExpected > 0) {
      missesExpected--;
      Holder<byte[]> value = new Holder<>();
      if (database.keyMayExist(memoryTier, key, value)) {
        return foundOrMissed(value.getValue());
      }
      // That call also returns false for an error, so it cannot prove that the key is absent.
      missesExpected = 0;
    }
    try {
      byte @Nullable [] value = database.get(memoryTier, key);
      return value == null ? Lookup.ABSENT : foundOrMissed(value);
    } catch (RocksDBException _) {
      // The error is not lost: the caller reads from the disk, which reports it.
      return foundOrMissed(null);
    }
  }

  /// RocksDB returns an empty value if it finds a file closed.
  private Lookup foundOrMissed(byte @Nullable [] value) {
    if (value != null && value.length > 0) {
      return new Lookup.Found(value);
    }
    missesExpected = LOOKUPS_AFTER_MISS;
    return Lookup.ON_DISK;
  }
}
