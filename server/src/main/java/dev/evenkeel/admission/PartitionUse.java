package dev.evenkeel.admission;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// What clients use of one partition, where a replica answers them: at most 3,000 units of reads
/// and 1,000 of writes a second, whatever their table has left. Any thread; amounts are half units.
///
/// Source: [Partitions and
/// capacity](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-design.html)
public final class PartitionUse {
  /// Half units a second that a partition takes.
  public static final long READS = 2 * 3_000;

  public static final long WRITES = 2 * 1_000;

  private final NodeLimits node;
  private final long table;

  /// Null until a client comes: most partitions are idle.
  private volatile @Nullable Sides sides;

  /// Writes that followers have room for; less than one between requests. The leader's serial
  /// executor only.
  private double room;

  /// What a request of late has consumed; any will do.
  private int lastUnits;

  /// @param table the number of the table or the index whose partition it is
  public PartitionUse(NodeLimits node, long table) {
    this.node = node;
    this.table = table;
  }

  private record Sides(Side reads, Side writes, Shedding.Tenant tenant) {}

  /// Reads or writes.
  private static final class Side {
    final TokenBucket bucket;

    /// What was consumed or refused, ever.
    final LongAdder wanted = new LongAdder();

    Side(long perSecond, long now) {
      bucket = new TokenBucket(perSecond, perSecond, now);
    }
  }

  /// Two threads that come first at the same moment may each make them: then a request is not
  /// counted.
  private Sides sides() {
    @Nullable Sides known = sides;
    if (known == null) {
      long now = node.now();
      long owner = node.owner(table);
      known = new Sides(new Side(READS, now), new Side(WRITES, now), node.shedding().tenant(owner));
      sides = owner == 0 ? null : known;
    }
    return known;
  }

  /// Whether a read goes on.
  public boolean mayRead() {
    return !node.isOfClients(table) || may(sides(), sides().reads);
  }

  /// Whether a write goes on. One thread at a time.
  ///
  /// @param members which nodes have to take it too
  public boolean mayWrite(LongPredicate members) {
    return !node.isOfClients(table) || (may(sides(), sides().writes) && haveRoom(members));
  }

  /// The least share counts, and that of this node is taken off already.
  private boolean haveRoom(LongPredicate members) {
    room += Math.min(1, node.room(table, members) / sides().tenant.share());
    if (room >= 1) {
      room--;
      return true;
    }
    sides().writes.wanted.add(2);
    return false;
  }

  /// The replica has applied writes that another node has admitted.
  public void followed(long halves) {
    if (isOfClients()) {
      node.shedding().followed(sides().tenant, halves);
    }
  }

  /// Whether writes go on that fill a table which is being restored: as many as the node has room
  /// for.
  public boolean mayLoad() {

    return node.shedding().serves(sides().tenant);
  }

  private boolean may(Sides all, Side side) {
    if (node.shedding().serves(all.tenant)
        && (!node.enforces() || side.bucket.hasAny(node.now()))) {
      return true;
    }
    side.wanted.add(2);
    return false;
  }

  public void hasRead(long halves) {
    if (node.isOfClients(table)) {
      used(sides(), sides().reads, halves);
    }
  }

  public void loaded(long halves) {
    sides().tenant.taken.add(halves);
  }

  public void wrote(long halves) {
    if (node.isOfClients(table)) {
      used(sides(), sides().writes, halves);
    }
  }

  private void used(Sides all, Side side, long halves) {
    if (node.enforces()) {
      side.bucket.correct(halves);
    }
    if (halves > 0) {
      lastUnits = (int) (halves / 2);
    }
    side.wanted.add(halves);
    all.tenant.taken.add(halves);
  }

  /// A guess of what the next request will consume, in whole units.
  public int lastUnits() {
    return lastUnits;
  }

  /// Reads that clients have wanted so far, refused ones among them.
  public long readsWanted() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.reads.wanted.sum();
  }

  /// The same of writes.
  public long writesWanted() {
    @Nullable Sides known = sides;
    return known == null ? 0 : known.writes.wanted.sum();
  }

  /// Whether it belongs to a client's table or index.
  public boolean isOfClients() {
    return node.isOfClients(table);
  }

  /// Whether the partition is held to what a partition takes.
  public boolean isLimited() {
    return node.enforces() && node.isOfClients(table);
  }
}
