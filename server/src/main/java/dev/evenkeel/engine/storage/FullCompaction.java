package dev.evenkeel.engine.storage;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Frees the space of all deleted and replaced values of a store. Thread-safe.
///
/// Each manual compaction of a range first flushes the memtable. On a busy node, the new file spans
/// all keys, so the whole store is merged with it. A pass therefore makes one such call for all
/// keys. RocksDB divides it into steps of [RocksTuning#COMPACTION_BYTES], and frees the inputs of
/// each step.
final class FullCompaction implements AutoCloseable {
  /// The stores of a process usually share a disk, whose reserve has room for one compaction.
  private static final ReentrantLock RUNNING = new ReentrantLock(true);

  private final RocksDB database;
  private final ReferenceCount references;
  private final RocksFailure failure;
  private final CompactRangeOptions options =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(BottommostLevelCompaction.kSkip);

  private volatile boolean hasEnded;

  FullCompaction(RocksDB database, ReferenceCount references, RocksFailure failure) {
    this.database = database;
    this.references = references;
    this.failure = failure;
  }

  /// Blocks. Holds no reference while it waits for another store, so that this one can be closed.
  void run() throws IOException {
    RUNNING.lock();
    try {
      if (!references.acquire()) {
        throw new IOException("the ordered store " + failure.directory() + " is closed");
      }
      try {
        compact();
      } catch (RocksDBException e) {
        throw failure.ofWrite("compaction", e);
      } finally {
        references.release();
      }
    } finally {
      RUNNING.unlock();
    }
  }

  private void compact() throws IOException, RocksDBException {
    options.setCanceled(false);
    requireUseful();
    database.compactRange(database.getDefaultColumnFamily(), null, null, options);

    // A file that overlaps no other has moved down with its tombstones.
    List<TableFile> files = TableFile.all(database);
    int last = files.stream().mapToInt(TableFile::level).max().orElse(0);
    for (TableFile file : files) {
      if (last > 0 && file.level() == last && file.tombstones() > 0) {
        requireUseful();
        rewrite(file);
      }
    }
  }

  private void rewrite(TableFile file) throws RocksDBException {
    try (CompactionOptions inPlace =
        new CompactionOptions().setCompression(CompressionType.DISABLE_COMPRESSION_OPTION)) {
      database.compactFiles(inPlace, List.of(file.name()), file.level(), 0, null);
    } catch (RocksDBException e) {
      // These statuses mean that an automatic compaction has taken the file.
      if (e.getStatus() == null
          || !List.of(Status.Code.Aborted, Status.Code.InvalidArgument)
              .contains(e.getStatus().getCode())) {
        throw e;
      }
    }
  }

  private void requireUseful() throws IOException {
    if (hasEnded) {
      throw new IOException("the ordered store " + failure.directory() + " is closing");
    }
    if (isPinned()) {
      throw new IOException("a backup, a scrub or a compaction is still reading replaced files");
    }
  }

  /// While a cursor keeps the replaced files, a pass only takes more space.
  private boolean isPinned() {
    try {
      return database.getLongProperty("rocksdb.total-sst-files-size")
              - database.getLongProperty("rocksdb.live-sst-files-size")
          > RocksTuning.FILE_BYTES;
    } catch (RocksDBException e) {
      throw new IllegalStateException("cannot read the size of RocksDB's files", e);
    }
  }

  /// Stops a running pass that would fill the disk. The caller must hold a reference.
  void cancelIfPinned() {
    if (isPinned()) {
      options.setCanceled(true);
    }
  }

  /// Stops the running pass and prevents further ones. The caller must hold a reference.
  void end() {
    hasEnded = true;
    options.setCanceled(true);
  }

  @Override
  public void close() {
    options.close();
  }
}
