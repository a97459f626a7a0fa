package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Value;
import dev.evenkeel.engine.storage.ItemStore;
import dev.evenkeel.platform.environment.DamagedObjectException;
import dev.evenkeel.replication.partition.OrphanedLocks;
import dev.evenkeel.replication.partition.SplitEntry;
import dev.evenkeel.replication.replica.OfflinePartition;
import dev.evenkeel.replication.replica.Replay;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.service.archive.ArchivedCopies;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds the best surviving state of one group in the new store. A node that will not be a member
/// takes the same steps with only the reported data. Methods block.
///
/// It starts from the latest stored copy, and applies the chosen entries in the surviving logs and
/// in the archive. Like a new leader, it then adopts the highest vote for each further slot.
final class GroupSalvage {
  private static final int MEMBERS_MAX = 3;
  private static final String ARCHIVE = "archive";

  private final Workspace work;
  private final Survivors survivors;
  private final Partition partition;
  private final long group;
  private Replay replay;
  private List<Integer> members;
  private String origin = "";

  /// Whether the state comes from a split that the old history made at a later slot. The group's
  /// own log then does not apply to it.
  private boolean isDetached;

  private boolean hasQuorum;

  GroupSalvage(Workspace work, Partition partition) {
    this.work = work;
    this.survivors = work.survivors();
    this.partition = partition;
    this.group = partition.group();
    this.replay = Replay.ofNew(work.store(), partition);
    this.members = List.of(survivors.nodes.get(Math.floorMod(group, survivors.nodes.size())));
  }

  /// Starts from the latest of some copies. The nodes that can reach the same slot become the
  /// members.
  void startFrom(List<Survivors.Copy> copies) throws IOException {
    Survivors.Copy best = copies.getFirst();
    long slot = best.state().appliedSlot();
    Map<Integer, Survivors.Copy> equal = new LinkedHashMap<>();
    for (Survivors.Copy copy : copies) {
      if (equal.size() < (group == SystemPartition.ID ? 1 : MEMBERS_MAX)
          && copy.state().phase() == best.state().phase()
          && survivors.connects(group, copy.state().appliedSlot(), slot)) {
        equal.putIfAbsent(copy.source().node, copy);
      }
    }
    members = equal.keySet().stream().sorted().toList();
    origin = best.source().name;
    Survivors.Copy used = equal.getOrDefault(survivors.self, best);
    Pairs.clear(work.store(), PartitionKeys.everything(partition));
    used.source().copy(used.state(), work.isMember(members), work.store());
    replay = Replay.of(work.store(), used.state());
    applyChosen(slot);
    replay = Replay.of(work.store(), best.state());
  }

  /// Starts from the state that the parent's split has just created.
  void startFrom(SalvagedGroup parent) throws IOException {
    replay = Replay.ofChild(work.store(), group);
    members = parent.members();
    origin = parent.origin();
    isDetached = !parent.isComplete();
  }

  /// Advances the state as far as possible.
  ///
  /// @param planned the group's split in the catalogue, if any
  void advance(@Nullable Split planned) throws IOException {
    if (origin.isEmpty()) {
      Pairs.clear(work.store(), PartitionKeys.everything(partition));
    }
    observeCommits();
    applyChosen(Long.MAX_VALUE);
    @Nullable ArchivedCopies archive = work.archive();
    if (archive != null && !replay.isSplit()) {
      applyArchive(archive);
      applyChosen(Long.MAX_VALUE);
    }
    if (!isDetached) {
      adoptVotes(planned);
    }
    if (origin.isEmpty() && !isDetached && replay.appliedSlot() > 0) {
      origin = "logs";
    }
  }

  private void observeCommits() throws IOException {
    CommitEvidence evidence = new CommitEvidence(survivors.commits);
    Pairs.forEach(work.store(), PartitionKeys.locks(partition), evidence::onLock);
    replay.observe(evidence::onCommand);
  }

  private @Nullable Vote nextVote() throws IOException {
    return isDetached ? null : survivors.vote(group, replay.appliedSlot() + 1);
  }

  private void applyChosen(long last) throws IOException {
    for (Vote vote = nextVote();
        vote != null && vote.isChosen() && vote.entry().slot() <= last;
        vote = nextVote()) {
      replay.apply(List.of(vote.entry()), Long.MAX_VALUE);
    }
  }

  private void applyArchive(ArchivedCopies archive) throws IOException {
    long before = isDetached ? 0 : replay.appliedSlot();
    try {
      archive.load(
          group, before == 0 ? 0 : archive.reach(group, before), work.scratch(), this::adopt);
      if (!isDetached) {
        archive.extend(replay);
      }
    } catch (DamagedObjectException e) {
      work.notes()
          .add(
              "The archive of partition "
                  + group
                  + " is not used in full: "
                  + e.getMessage()
                  + ".");
    }
    if (!isDetached && replay.appliedSlot() > before && !origin.endsWith(ARCHIVE)) {
      origin = origin.isEmpty() ? ARCHIVE : origin + " and " + ARCHIVE;
    }
  }

  /// Replaces the present state with that of an intact snapshot.
  private void adopt(ItemStore snapshot, ReplicaState state) throws IOException {
    Pairs.clear(work.store(), PartitionKeys.everything(partition));
    for (StoredKeys.Range range : PartitionKeys.everything(partition)) {
      Pairs.copy(snapshot, range, work.store(), key -> key);
    }
    replay = Replay.of(work.store(), state);
    origin = ARCHIVE;
    isDetached = false;
    observeCommits();
  }

  private void adoptVotes(@Nullable Split planned) throws IOException {
    hasQuorum = survivors.hasQuorum(group, replay.configuration());
    // The ballots of the adopted votes that no later entry has confirmed.
    Set<Ballot> unproven = new HashSet<>();
    for (Vote vote = nextVote();
        vote != null && !isAbandonedSplit(vote, planned);
        vote = nextVote()) {
      if (vote.isChosen()) {
        unproven.remove(vote.entry().ballot());
        if (!unproven.isEmpty()) {
          // This entry may depend on other values for the earlier slots.
          return;
        }
      } else {
        unproven.add(vote.entry().ballot());
      }
      replay.apply(List.of(vote.entry()), Long.MAX_VALUE);
      hasQuorum &= survivors.hasQuorum(group, replay.configuration());
    }
  }

  /// The catalogue may have dropped the children of a split that was never chosen.
  private boolean isAbandonedSplit(Vote vote, @Nullable Split planned) {
    if (vote.isChosen() || !(vote.entry().value() instanceof Value.Split split)) {
      return false;
    }
    long first = SplitEntry.decode(split.children()).first();
    return (planned == null || planned.first() != first) && survivors.horizon(first) == 0;
  }

  /// @param split the split that the group is known to have undergone, if any. A state that has not
  ///   reached it is split where it is.
  SalvagedGroup finish(@Nullable Split split) throws IOException {
    ReplicaState state = replay.state();
    OfflinePartition offline = new OfflinePartition(work.store(), state);
    boolean isComplete =
        state.isSplit()
            || (split == null && hasQuorum && state.appliedSlot() >= survivors.horizon(group));
    @Nullable ArchivedCopies archive = work.archive();
    long completeMicros =
        archive == null || isDetached ? state.newestCommit() : archive.completeUntil(state);
    if (split != null && !state.isSplit()) {
      state = offline.split(split);
    }
    Map<Transaction, Long> locks = new LinkedHashMap<>();
    if (!state.isSplit()) {
      Pairs.forEach(
          work.store(),
          PartitionKeys.locks(partition),
          (key, value) ->
              locks.merge(OrphanedLocks.owner(value), (long) key.length + value.length, Long::sum));
    }
    return new SalvagedGroup(
        state, members, origin, isComplete, completeMicros, offline.schema(), locks, List.of());
  }
}
