package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Keeps writes in memory while RocksDB ingests a file. Thread-safe.
///
/// RocksDB blocks all writes until it has synced its manifest for the new file. That sync waits for
/// the file system's journal, sometimes for hundreds of milliseconds. Replicas write on the event
/// loops, so a restore of one table would stop every request of the node.
///
/// The store has no log of its own, so a write is no less durable here than in a memtable. Lookups
/// must check [#lookup] first, and everything else that depends on earlier writes must [#drain]
/// them. They enter RocksDB as one batch, so a crash still leaves a prefix of the writes.
final class DeferredWrites {
  /// Later writes wait for the ingestion.
  static final long BYTES_MAX = 4 << 20;

  private static final long STALL_PAUSE_NANOS = 1_000_000;

  private final Destination destination;

  /// Held during an ingestion, and taken before `lock`.
  private final ReentrantLock ingestionLock = new ReentrantLock();

  /// Guards `changes`, `bytes` and writes to the flags. Never held while waiting for the disk.
  private final ReentrantLock lock = new ReentrantLock();

  private final NavigableMap<byte[], Lookup> changes = new TreeMap<>(Arrays::compareUnsigned);
  private long bytes;
  private volatile boolean isIngesting;

  /// Stays true after the ingestion if RocksDB rejects the changes, as it does on a full disk.
  private volatile boolean hasChanges;

  /// Writes a batch to RocksDB without waiting for a stall.
  interface Destination {
    void write(RocksBatch batch) throws IOException;
  }

  interface Ingestion {
    void run() throws IOException;
  }

  DeferredWrites(Destination destination) {
    this.destination = destination;
  }

  /// Runs an ingestion, and defers the writes that are offered meanwhile.
  void during(Ingestion ingestion) throws IOException {
    ingestionLock.lock();
    try {
      drain();
      isIngesting = true;
      ingestion.run();
    } finally {
      lock.lock();
      try {
        isIngesting = false;
        writeChanges();
      } catch (IOException _) {
        // The next write or flush retries, and reports the error.
      } finally {
        lock.unlock();
        ingestionLock.unlock();
      }
    }
  }

  /// Keeps the batch's changes and returns true, or returns false if the caller must write them.
  boolean offer(RocksBatch batch) {
    if (!isIngesting || !batch.deletedRanges().isEmpty()) {
      return false;
    }
    lock.lock();
    try {
      if (!isIngesting || bytes >= BYTES_MAX) {
        return false;
      }
      batch.copyTo(changes);
      bytes += batch.changesForWrite().getDataSize();
      hasChanges = true;
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the result of the key's latest deferred change, or null if it has none.
  @Nullable Lookup lookup(byte[] key) {
    if (!hasChanges) {
      return null;
    }
    lock.lock();
    try {
      return changes.get(key);
    } finally {
      lock.unlock();
    }
  }

  /// Whether a cursor would miss a deferred change.
  ///
  /// @param hasLookups whether the cursor also reads keys outside its range
  boolean affects(RocksCursor.ScanRange range, boolean hasLookups) {
    if (!hasChanges || hasLookups) {
      return hasChanges;
    }
    lock.lock();
    try {
      byte @Nullable [] first = changes.ceilingKey(range.from());
      return first != null && Arrays.compareUnsigned(first, range.to()) < 0;
    } finally {
      lock.unlock();
    }
  }

  /// Moves the deferred changes into RocksDB, after any running ingestion.
  ///
  /// @throws StalledStoreException if RocksDB delays writes
  void tryDrain() throws IOException {
    if (hasChanges) {
      boolean waits = isIngesting;
      if (waits) {
        ingestionLock.lock();
      }
      lock.lock();
      try {
        writeChanges();
      } finally {
        lock.unlock();
        if (waits) {
          ingestionLock.unlock();
        }
      }
    }
  }

  /// Like [#tryDrain], but also waits for a stall to end.
  void drain() throws IOException {
    while (true) {
      try {
        tryDrain();
        return;
      } catch (StalledStoreException _) {
        LockSupport.parkNanos(STALL_PAUSE_NANOS);
      }
    }
  }

  private void writeChanges() throws IOException {
    if (hasChanges) {
      try (RocksBatch batch = new RocksBatch()) {
        changes.forEach((key, result) -> {
          if (result instanceof Lookup.Found found) {
            batch.put(key, found.value());
          } else {
            batch.delete(key);
          }
        });
        destination.write(batch);
      }
      changes.clear();
      bytes = 0;
      hasChanges = false;
    }
  }
}
