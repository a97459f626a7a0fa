package dev.evenkeel.replica;

import dev.evenkeel.model.Partition;
import dev.evenkeel.partition.Ending;
import dev.evenkeel.partition.Origin;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Entry;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.paxos.Value;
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
  private final NodeParts node;

  /// Members that no longer have a replica of this split group.
  private final Set<Long> without = ConcurrentHashMap.newKeySet(1);

  /// Whether this node saw the split chosen in the ballot that first proposed it. Like leadership,
  /// this is lost on restart. Accessed only on the serial executor.
  private boolean inherits;

  Lineage(StorageReplica replica, NodeParts node) {
    this.replica = replica;
    this.node = node;
  }

  /// Returns the parent record, or null if the partition was not created by a split.
  public @Nullable Origin origin() {
    return replica.applier().origin();
  }

  /// Returns the first log record of this split child.
  LogRecords.Birth birth() {
    Origin origin = Objects.requireNonNull(origin(), "a split child must have a parent record");
    ReplicaState state = replica.state();
    return new LogRecords.Birth(
        replica.partition(),
        origin.parent(),
        state.promised(),
        origin.slot(),
        state.membership().configuration());
  }

  /// Returns the split record, or null if the partition has not been split.
  public @Nullable Ending ending() {
    return replica.state().hasEnded() ? replica.applier().ending() : null;
  }

  /// Returns the partitions that replaced this one; empty if it has not been split.
  public List<Partition> children() {
    Ending ending = ending();
    return ending == null ? List.of() : ending.children();
  }

  /// Called on the serial executor when an entry is chosen.
  void chosen(Entry entry) {
    inherits |= entry.value() instanceof Value.Split split && replica.participant().inherits(split);
  }

  /// Whether this node inherits leadership of the children. Call only on the serial executor.
  boolean inherits() {
    return inherits;
  }

  /// Called on the serial executor once the store has the children's states.
  void divided(List<ReplicaState> children) {
    node.watch().divided(children, inherits);
  }

  /// Whether this replica should deliver the partition's change records to their consumers.
  ///
  /// In a split group, no replica holds a lease and all entries are applied. The leader delivers
  /// the changes. If lost disks leave the group without a leader, any remaining member does. A
  /// non-member copy does so only if no member is connected. Duplicate delivery is harmless.
  public boolean tellsChanges() {
    if (!replica.state().hasEnded()) {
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
  public boolean isEndStored() {
    Ending ending = ending();
    return ending == null || replica.progress().durableSlot() >= ending.slot();
  }

  /// Records that a member no longer has a replica of this split group.
  public void left(long member) {
    without.add(member);
  }

  /// Returns the members that are not known to have stored the split durably, based on what this
  /// replica learned as leader.
  public CompletableFuture<Set<Long>> withoutEnd() {
    return CompletableFuture.supplyAsync(
        () -> {
          Ending ending = ending();
          long slot = ending == null ? Long.MAX_VALUE : ending.slot();
          Set<Long> lacking = new HashSet<>();
          for (Member member : replica.configuration().members()) {
            boolean isOwn = member.node() == node.self();
            long stored =
                isOwn
                    ? replica.progress().durableSlot()
                    : replica.participant().storedBy(member.node());
            if (stored < slot && !without.contains(member.node())) {
              lacking.add(member.node());
            }
          }
          return lacking;
        },
        replica.serial());
  }
}
