package dev.evenkeel.platform.task;

import java.util.Locale;

/// The kinds of work that the [BackgroundScheduler] paces. Each defines its slice: the amount that
/// takes roughly a millisecond of CPU time. Amounts are in bytes unless noted otherwise.
public enum Work {
  /// Copying a replica from another node.
  REPAIR(128 << 10),

  /// Counting the items of a partition before it is split.
  SPLIT(512 << 10),

  SCRUB(128 << 10),

  /// Writing backups and archive snapshots.
  BACKUP(128 << 10),

  /// Rebuilding a partition from the archive, for scrub, an export or a point-in-time restore.
  REPLAY(32 << 10),

  /// Loading the replicas of a restored or imported table.
  RESTORE(64 << 10),

  EXPORT(32 << 10),
  IMPORT(32 << 10),
  INDEX_BACKFILL(16 << 10),

  /// Loading vectors and building their graph. The amount is in dimensions compared.
  VECTOR_INDEX(4 << 20),

  /// Comparing a global table with another region, to fill or verify it.
  GLOBAL_TABLE(128 << 10),

  /// Deleting expired items. The amount is in items.
  TTL(32),

  /// Scanning the items that predate a table's TTL attribute. The amount is in items.
  TTL_BACKFILL(128);

  private final int slice;

  Work(int slice) {
    this.slice = slice;
  }

  public int slice() {
    return slice;
  }

  /// Expiry never ends, so finishing a burst of it sooner is not worth any latency.
  boolean usesSpareCapacity() {
    return this != TTL;
  }

  /// Whether the [CrashGuard] covers this work. Copies and splits protect the data, and searches
  /// wait for a vector index. Each of them has its own limit on memory.
  boolean pausesAfterCrashes() {
    return this != REPAIR && this != SPLIT && this != VECTOR_INDEX;
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
