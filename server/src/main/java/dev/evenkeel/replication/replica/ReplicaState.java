package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.Total;
import dev.evenkeel.data.codec.PartitionCodec;
import dev.evenkeel.data.codec.SizedBytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.RecordFormat;
import dev.evenkeel.engine.paxos.Recovered;
import dev.evenkeel.replication.partition.Command;
import dev.evenkeel.replication.partition.PartitionStats;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// A replica's own metadata in the ordered store, written with each applied batch. Immutable.
public final class ReplicaState {
  private static final byte VERSION = 4;

  /// The format for a partition that is not a whole table. The partition follows the version byte.
  private static final byte VERSION_WITH_PARTITION = 5;

  private final Partition partition;
  private final Phase phase;
  private final long appliedSlot;
  private final PartitionStats totals;
  private final Ballot promised;
  private final Membership membership;

  /// The position at which snapshot installation continues; empty if it has not started.
  private final byte[] cursor;

  private final Order order;

  /// How much of the group's data the store holds. The numbers are stored and must never change.
  public enum Phase {
    /// All data up to the applied slot.
    SERVING(1),
    /// Part of a snapshot.
    RESTORING(2),
    /// No data. The replica has been permanently removed from its group.
    REMOVED(3),
    /// Only per-group data. The partition was split, and its items belong to its children.
    ENDED(4);

    private final byte number;

    Phase(int number) {
      this.number = (byte) number;
    }

    static Phase of(byte number) {
      for (Phase phase : values()) {
        if (phase.number == number) {
          return phase;
        }
      }
      throw new IllegalStateException("unknown replica phase " + number);
    }
  }

  /// The ordering constraints that the applied commands impose on the next one.
  ///
  /// @param barrier the slot of the latest applied barrier, or 0 if there is none
  /// @param clockMicros the latest commit time of any command, in epoch microseconds
  record Order(long barrier, long clockMicros) {
    static final Order NONE = new Order(0, 0);
  }

  /// @param base the slot after which the log starts, if that is ahead of the store
  /// @param slot the slot of the entry that set the configuration
  record Membership(long base, long slot, Configuration configuration) {
    private byte[] encode() {
      return RecordFormat.encode(new AcceptorRecord.Based(slot, configuration));
    }

    private static Membership decode(long base, byte[] encoded) {
      try {
        if (RecordFormat.decode(encoded) instanceof AcceptorRecord.Based(var slot, var members)) {
          return new Membership(base, slot, members);
        }
      } catch (IOException e) {
        throw new IllegalStateException("cannot decode the replica's configuration", e);
      }
      throw new IllegalStateException("replica state has no configuration");
    }
  }

  private ReplicaState(
      Partition partition,
      Phase phase,
      long appliedSlot,
      PartitionStats totals,
      Ballot promised,
      Membership membership,
      byte[] cursor,
      Order order) {
    this.partition = partition;
    this.phase = phase;
    this.appliedSlot = appliedSlot;
    this.totals = totals;
    this.promised = promised;
    this.membership = membership;
    this.cursor = cursor;
    this.order = order;
  }

  /// Returns the initial state of a member of a new group.
  public static ReplicaState first(Partition partition, Configuration configuration) {
    return new ReplicaState(
        partition,
        Phase.SERVING,
        0,
        PartitionStats.NONE,
        Ballot.NONE,
        new Membership(0, 0, configuration),
        new byte[0],
        Order.NONE);
  }

  /// Returns the state of a replica that has no data and whose log starts after the slot.
  public static ReplicaState based(
      Partition partition, long slot, Configuration configuration, Ballot promised) {
    return new ReplicaState(
        partition,
        Phase.RESTORING,
        0,
        PartitionStats.NONE,
        promised,
        new Membership(slot, slot, configuration),
        new byte[0],
        Order.NONE);
  }

  public Partition partition() {
    return partition;
  }

  /// Returns the last applied slot. All earlier slots are applied too.
  public long appliedSlot() {
    return appliedSlot;
  }

  public Phase phase() {
    return phase;
  }

  /// Whether the store has all data up to the applied slot.
  public boolean isServing() {
    return phase == Phase.SERVING || phase == Phase.ENDED;
  }

  /// Returns the slot after which the replica's log begins.
  public long logBase() {
    return membership.base();
  }

  /// See [#accepts].
  public long barrier() {
    return order.barrier;
  }

  /// Whether a split has been applied.
  public boolean isSplit() {
    return phase == Phase.ENDED;
  }

  /// Whether this replica can serve item reads.
  public boolean hasItems() {
    return phase == Phase.SERVING;
  }

  /// Returns the count and size of the partition's items.
  public Total items() {
    return totals.pair(0);
  }

  /// Returns the count and size of a local index's entries in this partition.
  ///
  /// @param index the index number, starting at 1
  public Total entries(int index) {
    return totals.pair(index);
  }

  /// Returns the totals of the items for 0, or of the local index with the given number.
  public Total total(int index) {
    return totals.pair(index);
  }

  public PartitionStats totals() {
    return totals;
  }

  public Ballot promised() {
    return promised;
  }

  Membership membership() {
    return membership;
  }

  byte[] cursor() {
    return cursor;
  }

  Order order() {
    return order;
  }

  /// Returns the latest applied commit time in epoch microseconds, or 0 if there is none.
  public long newestCommit() {
    return order.clockMicros;
  }

  /// Whether a command takes effect, which requires that its proposer wrote the latest barrier.
  /// Paxos may choose an earlier leader's entry at a slot after a later leader's barrier, but that
  /// entry was evaluated against entries that were never chosen.
  boolean accepts(Command command) {
    return command.barrier() == order.barrier;
  }

  /// Returns the state after a new leader's barrier.
  ReplicaState afterBarrier(long slot) {
    return new ReplicaState(
        partition,
        phase,
        slot,
        totals,
        promised,
        membership,
        cursor,
        new Order(slot, order.clockMicros));
  }

  /// Returns the state after an entry that changes no items.
  ReplicaState after(long slot) {
    return new ReplicaState(partition, phase, slot, totals, promised, membership, cursor, order);
  }

  ReplicaState after(long slot, Command command) {
    return new ReplicaState(
        partition,
        phase,
        slot,
        totals.plus(command.statsDelta()),
        promised,
        membership,
        cursor,
        new Order(order.barrier, Math.max(order.clockMicros, command.commitMicros())));
  }

  /// Returns the state after the split entry in the given slot.
  ReplicaState afterSplit(long slot) {
    return new ReplicaState(
        partition, Phase.ENDED, slot, PartitionStats.NONE, promised, membership, cursor, order);
  }

  /// Returns the state after the log restarts at the slot, which invalidates the stored data. A
  /// split group keeps its data, because no items change after the split.
  ReplicaState rebased(long slot, Configuration configuration, Ballot promise) {
    return isSplit()
        ? new ReplicaState(
            partition,
            phase,
            slot,
            totals,
            promise,
            new Membership(slot, slot, configuration),
            cursor,
            order)
        : based(partition, slot, configuration, promise);
  }

  /// Returns the initial state of a child of the split in the given slot. The child continues after
  /// that slot with the same members.
  ///
  /// @param first the ballot that first proposed the split; it is the child's initial promise on
  ///   every node (R9)
  ReplicaState child(Partition child, PartitionStats childTotals, long slot, Ballot first) {
    return new ReplicaState(
        child,
        Phase.SERVING,
        slot,
        childTotals,
        first,
        new Membership(slot, membership.slot, membership.configuration),
        new byte[0],
        order);
  }

  /// Returns the state after a reconfiguration. During snapshot installation the entry is ignored,
  /// because the configuration then comes from the log, starting at its base.
  ReplicaState after(long slot, Configuration next) {
    return isServing()
        ? new ReplicaState(
            partition,
            phase,
            slot,
            totals,
            promised,
            new Membership(membership.base, slot, next),
            cursor,
            order)
        : after(slot);
  }

  public ReplicaState withPromise(Ballot ballot) {
    return new ReplicaState(
        partition, phase, appliedSlot, totals, ballot, membership, cursor, order);
  }

  /// Returns the state after the log was truncated up to the slot, which the store need not have
  /// reached.
  ReplicaState withBase(long slot, long configurationSlot, Configuration configuration) {
    return new ReplicaState(
        partition,
        phase,
        appliedSlot,
        totals,
        promised,
        new Membership(slot, configurationSlot, configuration),
        cursor,
        order);
  }

  /// Returns the state after a snapshot has been installed up to the cursor `next`.
  ///
  /// @param slot the source's applied slot when the snapshot started
  ReplicaState restoring(long slot, PartitionStats sourceTotals, Order sourceOrder, byte[] next) {
    return new ReplicaState(
        partition, Phase.RESTORING, slot, sourceTotals, promised, membership, next, sourceOrder);
  }

  /// Returns the state after the whole snapshot has been installed.
  ReplicaState restored() {
    return new ReplicaState(
        partition, Phase.SERVING, appliedSlot, totals, promised, membership, new byte[0], order);
  }

  public ReplicaState removed() {
    return new ReplicaState(
        partition,
        Phase.REMOVED,
        appliedSlot,
        PartitionStats.NONE,
        promised,
        membership,
        new byte[0],
        order);
  }

  /// Whether this state may replace `before` in the store. State may regress only when a snapshot
  /// restarts from scratch.
  boolean mayFollow(ReplicaState before) {
    boolean isRestart = phase == Phase.RESTORING && appliedSlot == 0 && cursor.length == 0;
    boolean regresses = appliedSlot < before.appliedSlot || isUnfinishedAfter(before);
    return isRestart || !regresses;
  }

  private boolean isUnfinishedAfter(ReplicaState before) {
    return phase == Phase.RESTORING && before.phase != Phase.RESTORING;
  }

  public byte[] encode() {
    byte[] members = membership.encode();
    byte[] part = partition.isWhole() ? new byte[0] : PartitionCodec.encode(partition);
    ByteBuffer out =
        ByteBuffer.allocate(
            2
                + part.length
                + 6 * Long.BYTES
                + totals.encodedBytes()
                + 2 * Integer.BYTES
                + members.length
                + cursor.length);
    out.put(partition.isWhole() ? VERSION : VERSION_WITH_PARTITION)
        .put(part)
        .put(phase.number)
        .putLong(appliedSlot);
    totals.encode(out);
    out.putLong(promised.round()).putLong(promised.node());
    out.putLong(membership.base).putLong(order.barrier).putLong(order.clockMicros);
    out.putInt(members.length).put(members);
    out.putInt(cursor.length).put(cursor);
    return out.array();
  }

  public static ReplicaState decode(long group, byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    byte version = in.get();
    if (version != VERSION && version != VERSION_WITH_PARTITION) {
      throw new IllegalStateException("unknown replica state format version " + version);
    }
    Partition partition =
        version == VERSION ? Partition.whole(group) : PartitionCodec.decode(group, in);
    Phase phase = Phase.of(in.get());
    long applied = in.getLong();
    PartitionStats totals = PartitionStats.decode(in);
    Ballot promised = new Ballot(in.getLong(), in.getLong());
    long base = in.getLong();
    Order order = new Order(in.getLong(), in.getLong());
    Membership membership = Membership.decode(base, SizedBytes.read(in));
    return new ReplicaState(
        partition, phase, applied, totals, promised, membership, SizedBytes.read(in), order);
  }

  @Override
  public String toString() {
    return phase + " at slot " + appliedSlot;
  }

  /// Returns the Paxos state to start from when the log has no other records of the group.
  public Recovered recovered(Recovered.Stage stage) {
    // A copy of a split parent has applied the whole log, although it has none of it.
    long start = stage == Recovered.Stage.ENDED ? appliedSlot() : membership.base();
    return new Recovered(
        promised,
        start,
        membership.slot(),
        membership.configuration(),
        start,
        List.of(),
        start,
        !isServing(),
        stage);
  }
}
