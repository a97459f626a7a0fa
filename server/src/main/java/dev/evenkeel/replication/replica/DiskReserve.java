package dev.evenkeel.replication.replica;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Support;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.storage.StoreGauges;
import dev.evenkeel.engine.wal.Log;
import dev.evenkeel.platform.environment.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The disk space that growing writes must leave free, so that deletes, the catalogue, elections
/// and compactions continue to work. Replicas hold the same data, so their disks fill together.
///
/// The reserve has a fixed part for log segments and flushes. It also has the size of the store, up
/// to the size of the largest compaction. Sizes are multiples of the space below which the log
/// stops, which is 64 MB by default. Thread-safe, but only one thread may call [#poll].
public final class DiskReserve {
  private static final System.Logger LOGGER = System.getLogger(DiskReserve.class.getName());

  private static final Duration READING_AGE_MAX = Duration.ofSeconds(2);
  private static final int FIXED_UNITS = 4;
  private static final int COMPACTION_UNITS_MAX = 32;

  /// The part that is kept for the catalogue: enough for a new segment and a flush.
  public static final int LAST_UNITS = 3;

  private final Environment environment;
  private final Log log;
  private final ItemStore store;
  private final Support support;
  private final long self;
  private final long unit;

  /// The nodes that have reached their reserve, including this one. Usually empty.
  private final Set<Long> reached = ConcurrentHashMap.newKeySet();

  /// Until when the log's reading of the free space may be from a compaction, on the monotonic
  /// clock.
  private long staleUntil;

  private volatile long reserveBytes;
  private volatile long spareBytes;

  /// @param unit see [dev.evenkeel.engine.wal.LogOptions#reserveBytes]
  public DiskReserve(
      Environment environment, Log log, ItemStore store, Support support, long self, long unit) {
    this.environment = environment;
    this.log = log;
    this.store = store;
    this.support = support;
    this.self = self;
    this.unit = unit;
    this.staleUntil = environment.clock().monotonicNanos();
    this.reserveBytes = FIXED_UNITS * unit;
  }

  /// Compares the free space with the reserve. A reserve that has been reached grows by half a
  /// unit, so that writes do not start and stop in quick succession.
  public void poll() {
    boolean wasReached = isReached();
    long free = log.freeDiskBytes();
    long compaction = COMPACTION_UNITS_MAX * unit;
    // The gauges take the store's lock, so they are read only when they matter.
    if (free < 2 * compaction) {
      StoreGauges gauges = store.gauges();
      compaction = Math.min(compaction, gauges.fileBytes() + gauges.memtableBytes());
      free = freeAfterCompactions(free, compaction);
    }
    reserveBytes = FIXED_UNITS * unit + compaction + (wasReached ? unit / 2 : 0);
    spareBytes = free - reserveBytes;
    onReport(self, spareBytes);
    if (isReached() != wasReached) {
      LOGGER.log(
          wasReached ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
          wasReached
              ? "the disk has space for more data again"
              : "the disk has only its reserve of "
                  + (reserveBytes >> 20)
                  + " MB left: delete data, add nodes or enlarge the disk");
    }
  }

  /// A compaction that uses its part of the reserve must not stop the writes, so that space counts
  /// as free. The log's reading can be a second old, which would not match the store's figure
  /// during a compaction or just after it.
  private long freeAfterCompactions(long lastReading, long compactionBytes) {
    long borrowed = Math.min(compactionBytes, store.transientBytes());
    long now = environment.clock().monotonicNanos();
    if (borrowed > 0) {
      staleUntil = now + READING_AGE_MAX.toNanos();
    } else if (now - staleUntil >= 0) {
      return lastReading;
    }
    try {
      return environment.disk().freeBytes() + borrowed;
    } catch (IOException _) {
      // The log reports this.
      return lastReading;
    }
  }

  /// Records a node's [#spareBytes].
  public void onReport(long node, long spare) {
    if (spare < 0) {
      reached.add(node);
    } else {
      reached.remove(node);
    }
  }

  /// Returns the free space beyond the reserve, which is negative while the reserve is in use.
  public long spareBytes() {
    return spareBytes;
  }

  public boolean isReached() {
    return spareBytes < 0;
  }

  /// Whether the remaining space must be kept for the catalogue.
  boolean isNearlySpent() {
    return log.freeDiskBytes() < LAST_UNITS * unit;
  }

  /// Whether non-urgent work may use more space. Queries the file system.
  public boolean hasSpareSpace() throws IOException {
    return log.hasSpace() && environment.disk().freeBytes() >= reserveBytes + unit;
  }

  /// Whether a group's data must not grow, because every reachable quorum has a member that has
  /// reached its reserve. One such disk does not stop a healthy group.
  public boolean stopsGrowth(Configuration group) {
    if (reached.isEmpty()
        || group.members().stream().noneMatch(member -> reached.contains(member.node()))) {
      return false;
    }
    long now = environment.clock().monotonicNanos();
    return !group.isQuorum(
        node -> !reached.contains(node) && (node == self || support.isGiven(node, now)));
  }
}
