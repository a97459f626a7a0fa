package dev.evenkeel.replication.replica;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Entry;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.partition.SplitRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A partition's split history: its parent and its children. Thread-safe unless noted otherwise.
public final class Lineage {
  private final StorageReplica replica;
  private final ReplicaContext node;

  /// Members that no longer have a replica of this split group.
  private final Set<Long> departed = ConcurrentHashMap.newKeySet(1);

  /// Whether this node saw the split chosen in the ballot that first proposed it. Like leadership,
  /// this is lost on restart. Accessed only on the serial executor.
  private boolean inherits;

  Lineage(StorageReplica replica, ReplicaContext node) {
    this.replica = replica;
    this.node = node;
  }

  /// Returns the parent record, or null if the partition was not created by a split.
  public @Nullable ParentRecord parentRecord() {
    return replica.applier().parentRecord();
  }

  /// Returns the first log record of this split child.
  LogRecords.ChildStart childStart() {
    ParentRecord parentRecord =
        Objects.requireNonNull(parentRecord(), "a split child must have a parent record");
    ReplicaState state = replica.state();
    return new LogRecords.ChildStart(
        replica.partition(),
        parentRecord.parent(),
        state.promised(),
        parentRecord.slot(),
        state.membership().configuration());
  }

  /// Returns the split record, or null if the partition has not been split.
  public @Nullable SplitRecord splitRecord() {
    return replica.state().isSplit() ? replica.applier().splitRecord() : null;
  }

  /// Returns the partitions that replaced this one; empty if it has not been split.
  public List<Partition> children() {
    SplitRecord splitRecord = splitRecord();
    return splitRecord == null ? List.of() : splitRecord.children();
  }

  /// Called on the serial executor when an entry is chosen.
  void onChosen(Entry entry) {
    inherits |= entry.value() instanceof Value.Split split && replica.participant().inherits(split);
  }

  /// Whether this node inherits leadership of the children. Call only on the serial executor.
  boolean inherits() {
    return inherits;
  }

  /// Called on the serial executor once the store has the children's states.
  void onSplit(List<ReplicaState> children) {
    node.host().onSplit(children, inherits);
  }

  /// Whether this replica should deliver the partition's change records to their consumers.
  ///
  /// In a split group, no replica holds a lease and all entries are applied. The leader delivers
  /// the changes. If lost disks leave the group without a leader, any remaining member does. A
  /// non-member copy does so only if no member is connected. Duplicate delivery is harmless.
  public boolean deliversChanges() {
    if (!replica.state().isSplit()) {
      return replica.serves();
    }
    Configuration members = replica.configuration();
    if (!members.contains(node.self())) {
      Set<Long> connected = node.messenger().connected();
      return members.members().stream().noneMatch(member -> connected.contains(member.node()));
    }
    long leader = replica.leader();
    return leader == node.self() || leader == 0;
  }

  /// Whether the split, if there is one, is durable in this node's store.
  public boolean isSplitDurable() {
    SplitRecord splitRecord = splitRecord();
    return splitRecord == null || replica.progress().durableSlot() >= splitRecord.slot();
  }

  /// Records that a member no longer has a replica of this split group.
  public void onMemberLeft(long member) {
    departed.add(member);
  }

  /// Returns the members that are not known to have stored the split durably, based on what this
  /// replica learned as leader.
  public CompletableFuture<Set<Long>> membersMissingSplit() {
    return CompletableFuture.supplyAsync(
        () -> {
          SplitRecord splitRecord = splitRecord();
          long slot = splitRecord == null ? Long.MAX_VALUE : splitRecord.slot();
          Set<Long> missing = new HashSet<>();
          for (Member member : replica.configuration().members()) {
            boolean isOwn = member.node() == node.self();
            long stored =
                isOwn
                    ? replica.progress().durableSlot()
                    : replica.participant().storedBy(member.node());
            if (stored < slot && !departed.contains(member.node())) {
              missing.add(member.node());
            }
          }
          return missing;
        },
        replica.serial());
  }
}
