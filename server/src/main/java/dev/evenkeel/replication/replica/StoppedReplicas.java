package dev.evenkeel.replication.replica;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.AcceptorRecord;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.storage.Cursor;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.engine.wal.LogSalvage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the replicas of a stopped node from files that may be damaged. Unlike [GroupRecovery], it
/// applies nothing, because other nodes may have the entries that this log is missing.
public final class StoppedReplicas implements LogSalvage.Visitor {
  private final Votes votes;
  private final SortedMap<Long, Group> groups = new TreeMap<>();
  private boolean isLogIntact = true;

  /// Receives the entries of the log.
  public interface Votes {
    /// Called for every entry, in the order of the log.
    void onLogged(long group, Entry entry);

    /// Called where the log may be missing entries of the group.
    void onGap(long group);

    /// Called for the entries that the store does not reflect. A slot may occur more than once.
    ///
    /// @param isChosen whether the log proves that this is the slot's chosen value
    void onVote(long group, Entry entry, boolean isChosen) throws IOException;
  }

  /// What the node has of one group.
  ///
  /// @param state null unless the store has all data up to some slot, and that data is readable
  /// @param horizon the highest slot that the node shows to have been used
  /// @param isRemoved whether the node has given up its votes
  public record Replica(
      long group, @Nullable ReplicaState state, long horizon, boolean isRemoved) {}

  private static final class Group {
    private @Nullable ReplicaState stored;
    private boolean isUsable;
    private long horizon;

    /// Entries up to this slot are void, or have been applied or reported as chosen.
    private long settled;

    private final NavigableMap<Long, Entry> unproven = new TreeMap<>();
  }

  /// Reads the whole store. Pass the result to [LogSalvage], and then call [#finish].
  ///
  /// @throws IOException if the states of the replicas are unreadable
  public StoppedReplicas(ItemStore store, Votes votes) throws IOException {
    this.votes = votes;
    LostRanges lost = LostRanges.load(store);
    StoredKeys.Range states = StoredKeys.all(0, StoredKeys.Kind.REPLICA_STATE);
    try (Cursor cursor = store.scan(states.from(), states.to(), false)) {
      while (cursor.next()) {
        long number = ByteBuffer.wrap(cursor.key()).getLong(states.from().length);
        ReplicaState state = ReplicaState.decode(number, cursor.value());
        Group group = new Group();
        group.stored = state;
        group.isUsable = state.isServing() && !lost.affects(state) && isReadable(store, state);
        group.horizon = Math.max(state.appliedSlot(), state.membership().base());
        group.settled = group.isUsable ? state.appliedSlot() : state.membership().base();
        groups.put(number, group);
      }
    }
  }

  /// Returns the keys of a replica's data.
  public static List<StoredKeys.Range> ranges(ReplicaState state) {
    return state.isSplit()
        ? PartitionKeys.ofGroup(state.partition())
        : PartitionKeys.everything(state.partition());
  }

  private static boolean isReadable(ItemStore store, ReplicaState state) {
    for (StoredKeys.Range range : ranges(state)) {
      try (Cursor cursor = store.scanOnce(range.from(), range.to())) {
        while (cursor.next()) {
          // The store verifies each block that it reads.
        }
      } catch (IOException _) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void record(long number, byte kind, long ballot, long slot, ByteBuffer payload)
      throws IOException {
    Group group = groups.computeIfAbsent(number, _ -> new Group());
    if (LogRecords.childStart(number, kind, payload) != null) {
      group.horizon = Math.max(group.horizon, slot);
      return;
    }
    Partition partition = LogRecords.partition(number, kind, payload);
    switch (LogRecords.decode(payload)) {
      case AcceptorRecord.Promised _ -> {}
      case AcceptorRecord.Based(long base, var configuration) -> {
        if (group.stored == null && base == 0) {
          group.stored = ReplicaState.first(partition, configuration);
          group.isUsable = true;
        }
        report(
            number,
            base == MembershipMarker.SLOT ? group.unproven : group.unproven.headMap(base, true),
            false);
        group.horizon = Math.max(group.horizon, base);
        votes.onGap(number);
      }
      case AcceptorRecord.Accepted(var entry, long chosen) -> {
        votes.onLogged(number, entry);
        if (entry.slot() > group.settled) {
          group.unproven.put(entry.slot(), entry);
        }
        report(number, group.unproven.headMap(chosen, true), true);
        group.settled = Math.max(group.settled, chosen);
        group.horizon = Math.max(group.horizon, entry.slot());
      }
    }
  }

  /// A missing record may have replaced any unproven entry, so no later record proves one.
  @Override
  public void onGap() throws IOException {
    groups.keySet().forEach(votes::onGap);
    reportUnproven();
  }

  @Override
  public void onDamage() {
    isLogIntact = false;
  }

  private void reportUnproven() throws IOException {
    for (Map.Entry<Long, Group> each : groups.entrySet()) {
      report(each.getKey(), each.getValue().unproven, false);
    }
  }

  private void report(long group, SortedMap<Long, Entry> entries, boolean areChosen)
      throws IOException {
    for (Entry entry : entries.values()) {
      votes.onVote(group, entry, areChosen);
    }
    entries.clear();
  }

  public boolean isLogIntact() {
    return isLogIntact;
  }

  public List<Replica> finish() throws IOException {
    reportUnproven();
    List<Replica> replicas = new ArrayList<>();
    groups.forEach((number, group) ->
        replicas.add(
            new Replica(
                number,
                group.isUsable ? group.stored : null,
                group.horizon,
                group.stored != null && group.stored.phase() == ReplicaState.Phase.REMOVED)));
    return replicas;
  }

  /// Returns the replicas that may have some of their items: those with damaged blocks, and those
  /// that were being rebuilt.
  public List<ReplicaState> incomplete() {
    return groups.values().stream()
        .filter(group -> !group.isUsable)
        .flatMap(group -> Stream.ofNullable(group.stored))
        .filter(state -> !state.isSplit() && state.phase() != ReplicaState.Phase.REMOVED)
        .toList();
  }
}
