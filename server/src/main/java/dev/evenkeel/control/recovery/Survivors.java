package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.message.Transaction;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.ReplicaState;
import dev.evenkeel.replication.replica.StoppedReplicas;
import dev.evenkeel.service.archive.ScratchStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Combines the reports by group. Methods block.
final class Survivors {
  final List<Integer> nodes;
  final int self;

  /// An upper bound for the commit time of each transaction that a log shows as committed.
  final Map<Transaction, Long> commits = new LinkedHashMap<>();

  private final SortedMap<Long, List<Held>> groups = new TreeMap<>();
  private final List<Source> sources;
  private final Set<Long> voters = new HashSet<>();

  /// One child of each group that is known to have been split.
  private final Map<Long, Partition> children = new HashMap<>();

  private record Held(Source source, StoppedReplicas.Replica replica) {}

  /// A group's data as of some slot.
  record Copy(Source source, ReplicaState state) {}

  Survivors(Reports reports) throws IOException {
    this.nodes = reports.nodes();
    this.self = reports.self();
    this.sources = reports.sources();
    for (Source source : reports.sources()) {
      reports.sources().forEach(source::compareStarts);
      voters.add(source.voter);
      source.commits.forEach(
          (transaction, micros) -> commits.merge(transaction, micros, Math::min));
      for (StoppedReplicas.Replica replica : source.replicas.values()) {
        groups
            .computeIfAbsent(replica.group(), _ -> new ArrayList<>())
            .add(new Held(source, replica));
        if (replica.state() != null) {
          noteSplits(source, replica.state().partition());
        }
      }
    }
    voters.remove(0L);
  }

  private void noteSplits(Source source, Partition partition) throws IOException {
    try (ScratchStore records = ScratchStore.inMemory()) {
      for (StoredKeys.Range range : PartitionKeys.ofGroup(partition)) {
        source.copyReported(range, records.store());
      }
      Optional.ofNullable(ParentRecord.load(records.store(), partition))
          .ifPresent(origin -> children.put(origin.parent(), partition));
      Optional.ofNullable(SplitRecord.load(records.store(), partition))
          .ifPresent(end -> children.put(partition.group(), end.children().getFirst()));
    }
  }

  /// Returns the groups of which any survivor has a trace.
  Set<Long> groups() {
    return groups.keySet();
  }

  private List<Held> held(long group) {
    return groups.getOrDefault(group, List.of());
  }

  /// Returns the copies of a group, the latest first.
  List<Copy> copies(long group) {
    return held(group).stream()
        .flatMap(each ->
            Stream.ofNullable(each.replica.state()).map(state -> new Copy(each.source, state)))
        .sorted(Comparator.comparingLong(copy -> -copy.state.appliedSlot()))
        .toList();
  }

  /// Returns the remnants in a partition's key range, from the source that has the most items in
  /// them.
  List<Remnant> remnants(Partition partition) {
    return sources.stream()
        .map(source ->
            source.remnants.stream()
                .filter(each -> PartitionKeys.overlap(each.state().partition(), partition))
                .toList())
        .max(Comparator.comparingLong(all -> all.stream().mapToLong(Remnant::items).sum()))
        .orElse(List.of());
  }

  /// Returns a child of the group, or null if no store shows that the group was split.
  @Nullable Partition child(long group) {
    return children.get(group);
  }

  @Nullable Vote vote(long group, long slot) throws IOException {
    @Nullable Vote best = null;
    for (Held each : held(group)) {
      best = Vote.best(best, each.source.vote(group, slot));
    }
    return best;
  }

  /// Whether the logs have the chosen entries after one slot and up to another.
  boolean connects(long group, long from, long to) throws IOException {
    for (long slot = from + 1; slot <= to; slot++) {
      @Nullable Vote vote = vote(group, slot);
      if (vote == null || !vote.isChosen()) {
        return false;
      }
    }
    return true;
  }

  /// Returns the highest slot that is known to have been used.
  long horizon(long group) {
    return held(group).stream().mapToLong(each -> each.replica.horizon()).max().orElse(0);
  }

  /// Whether a majority of the members still has all its votes.
  boolean hasQuorum(long group, Configuration members) {
    return members.isQuorum(node ->
        voters.contains(node)
            && held(group).stream()
                .noneMatch(each -> each.source.voter == node && each.replica.isRemoved()));
  }
}
