package dev.evenkeel.engine.storage;

import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// Counts the entries that a RocksDB iterator visits in one slice; see [Cursor#startSlice].
///
/// RocksDB's counters belong to the OS thread. Wherever a virtual thread may park, call [#update]
/// before and [#resume] afterwards.
final class SliceMeter {
  /// Reading the counters costs about as much as one step.
  private static final int STEPS_PER_UPDATE = 8;

  private final RocksDB database;
  private long entriesLeft;
  private long tombstones;
  private int steps;
  private long threadEntries;
  private long threadTombstones;

  SliceMeter(RocksDB database, int entries) {
    this.database = database;
    this.entriesLeft = entries;
    resume();
  }

  /// Whether the slice has room for another step.
  boolean tryStep() {
    if (++steps % STEPS_PER_UPDATE == 0) {
      update(0);
    }
    return entriesLeft > 0;
  }

  long tombstones() {
    update(0);
    return tombstones;
  }

  /// @param overhead other work to charge, as a number of entries
  void update(int overhead) {
    long entriesBefore = threadEntries;
    long tombstonesBefore = threadTombstones;
    readCounters();
    entriesLeft -= threadEntries - entriesBefore + overhead;
    tombstones += threadTombstones - tombstonesBefore;
  }

  void resume() {
    database.setPerfLevel(PerfLevel.ENABLE_COUNT);
    readCounters();
  }

  private void readCounters() {
    PerfContext counters = database.getPerfContext();
    threadTombstones = counters.getInternalDeleteSkippedCount();
    threadEntries =
        threadTombstones
            + counters.getInternalKeySkippedCount()
            + counters.getInternalRecentSkippedCount();
  }
}
