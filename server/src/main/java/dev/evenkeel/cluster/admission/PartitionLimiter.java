package dev.evenkeel.cluster.admission;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Tracks and limits client throughput on one replica of a partition: at most 3,000 RCU and 1,000
/// WCU per second, regardless of the table's remaining capacity. Amounts are in half units.
/// Thread-safe.
///
/// Source: [Partitions and
/// capacity](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html)
public final class PartitionLimiter {
  /// The throughput limits of a partition, in half units per second.
  public static final long READS = 2 * 3_000;

  public static final long WRITES = 2 * 1_000;

  private final NodeLimits node;
  private final long table;

  /// Null until the first client request, because most partitions are idle.
  private volatile @Nullable Sides sides;

  /// Accumulated credit for writes that the followers can accept; below 1 between requests.
  /// Accessed only on the leader's serial executor.
  private double writeCredit;

  /// The units consumed by a recent request. Unsynchronized, because any recent value will do.
  private int lastUnits;

  /// @param table the ID of the table or index that the partition belongs to
  public PartitionLimiter(NodeLimits node, long table) {
    this.node = node;
    this.table = table;
  }

  private record Sides(
      Side reads,
      Side writes,
      LongAdder followerWrites,
      LongAdder bulkWrites,
      LoadShedder.Tenant tenant) {}

  /// The bucket and demand counter for either reads or writes.
  private static final class Side {
    final TokenBucket bucket;

    /// Total half units consumed or rejected.
    final LongAdder demand = new LongAdder();

    Side(long perSecond, int burstSeconds, long now) {
      bucket = new TokenBucket(perSecond, (double) perSecond * burstSeconds, now);
    }
  }

  /// Creates the counters on first use. Two racing threads may both create them, in which case one
  /// request goes uncounted.
  private Sides sides() {
    @Nullable Sides known = sides;
    if (known == null) {
      long now = node.now();
      long owner = node.owner(table);
      known =
          new Sides(
              new Side(READS, node.burstSeconds(), now),
              new Side(WRITES, node.burstSeconds(), now),
              new LongAdder(),
              new LongAdder(),
              node.loadShedder().tenant(owner));
      sides = owner == 0 ? null : known;
    }
    return known;
  }

  /// Whether a read is admitted.
  public boolean mayRead() {
    return !node.isClientTable(table) || admits(sides(), sides().reads);
  }

  /// Whether a write is admitted. Must not be called concurrently.
  ///
  /// @param members selects the nodes that must also accept the write
  public boolean mayWrite(LongPredicate members) {
    return !node.isClientTable(table)
        || (admits(sides(), sides().writes) && followersAccept(members));
  }

  /// Applies the smallest share among the members, allowing for the share that this node has
  /// already shed.
  private boolean followersAccept(LongPredicate members) {
    writeCredit += Math.min(1, node.acceptedShare(table, members) / sides().tenant.share());
    if (writeCredit >= 1) {
      writeCredit--;
      return true;
    }
    sides().writes.demand.add(2);
    return false;
  }

  /// Counts writes that this replica applied as a follower.
  public void recordFollowerWrite(long halves, boolean isOfClient) {
    if (isClientTable()) {
      Sides all = sides();
      all.followerWrites.add(isOfClient ? halves : 0);
      node.loadShedder().recordFollowerWrite(all.tenant, halves);
    }
  }

  /// Whether a write that loads a table during a restore is admitted. Only load shedding limits
  /// such writes.
  public boolean mayLoad() {

    return node.loadShedder().serves(sides().tenant);
  }

  private boolean admits(Sides all, Side side) {
    if (node.loadShedder().serves(all.tenant)
        && (!node.enforces() || side.bucket.hasAny(node.now()))) {
      return true;
    }
    side.demand.add(2);
    return false;
  }

  public void recordRead(long halves) {
    if (node.isClientTable(table)) {
      record(sides(), sides().reads, sides().reads.demand, halves);
    }
  }

  public void recordLoad(long halves) {
    sides().tenant.consumed.add(halves);
  }

  public void recordWrite(long halves) {
    if (node.isClientTable(table)) {
      record(sides(), sides().writes, sides().writes.demand, halves);
    }
  }

  public void recordBulkWrite(long halves) {
    if (node.isClientTable(table)) {
      record(sides(), sides().writes, sides().bulkWrites, halves);
    }
  }

  private void record(Sides all, Side side, LongAdder demand, long halves) {
    if (node.enforces()) {
      side.bucket.correct(halves);
    }
    if (halves > 0) {
      lastUnits = (int) (halves / 2);
    }
    demand.add(halves);
    all.tenant.consumed.add(halves);
  }

  /// Returns an estimate of the next request's consumption, in whole units.
  public int lastUnits() {
    return lastUnits;
  }

  /// Returns the total read demand from clients, including rejected requests.
  public long readDemand() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.reads.demand.sum();
  }

  /// Returns the total write demand from clients and bulk puts, including rejected requests.
  public long writeDemand() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.writes.demand.sum() + known.bulkWrites.sum();
  }

  /// Jobs slow down for clients, so this omits what bulk puts have written.
  public long clientWriteDemand() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.writes.demand.sum();
  }

  /// Returns the clients' part of [#recordFollowerWrite].
  public long followerWrites() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.followerWrites.sum();
  }

  /// Whether the partition belongs to a client table or index.
  public boolean isClientTable() {
    return node.isClientTable(table);
  }

  /// Whether throughput limits are enforced on this partition.
  public boolean isLimited() {
    return node.enforces() && node.isClientTable(table);
  }
}
