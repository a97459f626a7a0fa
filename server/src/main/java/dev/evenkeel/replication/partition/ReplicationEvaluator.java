package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.LinkState;
import dev.evenkeel.cluster.message.ReplicationState;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Replication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Evaluates the changes of a partition's [ReplicationState], and keeps the leader's other state
/// for a global table. Not thread-safe.
final class ReplicationEvaluator {
  /// How long an item stays reserved for a replicated write.
  private static final long RESERVED_MICROS = 1_000_000;

  /// Each conflict shortens a reservation, so that it ends even while commit times do not advance.
  private static final long CONFLICT_MICROS = 10_000;

  private final Partition partition;
  private final SpeculativeState newest;
  private final byte[] stateKey;

  /// The end of the reservation of each locked item that a replicated write is waiting for.
  private final Map<Bytes, Long> reserved = new HashMap<>(0);

  private long floor;

  ReplicationEvaluator(Partition partition, SpeculativeState newest) {
    this.partition = partition;
    this.newest = newest;
    this.stateKey = StoredKeys.replicationState(partition.group());
  }

  /// Starts a leadership.
  void begin(ReplicationState applied) {
    floor = applied.floor();
    reserved.clear();
  }

  /// Returns the floor as of the latest command.
  long floor() {
    return floor;
  }

  /// Keeps new transactions from locking an item, so that a replicated write is not starved.
  void reserve(byte[] key, long micros) {
    reserved.values().removeIf(until -> until < micros);
    reserved.put(new Bytes(key), micros + RESERVED_MICROS);
  }

  void release(byte[] key) {
    if (!reserved.isEmpty()) {
      reserved.remove(new Bytes(key));
    }
  }

  boolean isReserved(byte[] key, long micros) {
    return !reserved.isEmpty()
        && reserved.computeIfPresent(
                new Bytes(key), (_, until) -> until < micros ? null : until - CONFLICT_MICROS)
            != null;
  }

  /// Adds the mutations for a change of the schema. Null stands for a regional table.
  void configure(
      @Nullable Replication from, @Nullable Replication to, List<Command.Mutation> mutations)
      throws IOException {
    boolean isSameTable = from != null && to != null && from.id() == to.id();
    if (from != null && !isSameTable) {
      StoredKeys.Range versions = PartitionKeys.versions(partition);
      mutations.add(new Command.Mutation.DeleteRange(versions.from(), versions.to()));
      mutations.add(new Command.Mutation.Delete(stateKey));
    }
    if (to == null) {
      return;
    }
    ReplicationState state = isSameTable ? latest() : ReplicationState.NONE;
    boolean isSameMembership = from != null && isSameTable && from.membership() == to.membership();
    List<LinkState> links = new ArrayList<>();
    for (int peer : to.peers()) {
      LinkState link = Objects.requireNonNullElse(state.link(peer), LinkState.of(peer));
      links.add(isSameMembership ? link : link.starting(LinkState.Stage.WAITING));
    }
    // The first replica of a table has every version from the start.
    floor = isSameTable || to.mode() == Replication.Mode.FILLING ? state.floor() : 0;
    mutations.add(
        put(
            new ReplicationState(
                floor, state.markMicros(), 0, state.verification(), links, state.ancestors())));
  }

  /// See [Request.Synchronize].
  ///
  /// @param hasTransactions whether a prepared transaction may still write
  Verdict synchronize(
      Request.Synchronize request,
      @Nullable Replication replication,
      boolean hasTransactions,
      long micros)
      throws IOException {
    if (replication == null
        || replication.id() != request.id()
        || replication.membership() != request.membership()) {
      return new Verdict.Respond(new WriteOutcome.ConditionFailed(null), null);
    }
    ReplicationState state = latest();
    List<LinkState> links =
        state.links().stream()
            .map(link ->
                synchronize(link, request.mayPass(), request.verification() > state.verification()))
            .toList();
    boolean stops =
        state.stoppedMicros() == 0
            && replication.mode() == Replication.Mode.READ_ONLY
            && !hasTransactions;
    floor = Math.max(state.floor(), request.floor());
    ReplicationState next =
        new ReplicationState(
            floor,
            micros,
            stops ? micros : state.stoppedMicros(),
            Math.max(state.verification(), request.verification()),
            links,
            state.ancestors());
    return new Verdict.Propose(
        List.of(new Verdict.Entry(micros, PartitionStats.NONE, List.of(put(next)))),
        new WriteOutcome.Synchronized(next, state.markMicros()));
  }

  private static LinkState synchronize(LinkState link, boolean mayPass, boolean verifies) {
    return switch (link.pass().stage()) {
      case WAITING -> mayPass ? link.starting(LinkState.Stage.OWED) : link;
      case OWED -> link;
      case VERIFYING, DONE -> verifies ? link.starting(LinkState.Stage.VERIFYING) : link;
    };
  }

  private ReplicationState latest() throws IOException {
    return ReplicationState.decode(newest.value(stateKey).value());
  }

  private Command.Mutation put(ReplicationState state) {
    return new Command.Mutation.Put(stateKey, state.encode());
  }
}
