package dev.evenkeel.control.recovery;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.TableStreams;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.service.archive.ArchivedCopies;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The salvaged groups of one table or index. The catalogue and the groups may end at different
/// times, so a split counts if either of them shows it.
final class SalvagedPartitions {
  /// The active partitions, and the split parents that are retained.
  final List<SalvagedGroup> groups = new ArrayList<>();

  /// For each past or present group, the active partitions in its key range.
  final Map<Long, List<SalvagedGroup>> successors = new HashMap<>();

  private final Workspace work;
  private final Partitioning listed;
  private final boolean usesRemnants;
  private final Map<Long, Split> splits = new LinkedHashMap<>();
  private boolean isComplete = true;

  SalvagedPartitions(Workspace work, Partitioning listed) throws IOException {
    this(work, listed, false);
  }

  /// Blocks.
  ///
  /// @param usesRemnants whether some items of a partition are better than none
  SalvagedPartitions(Workspace work, Partitioning listed, boolean usesRemnants) throws IOException {
    this.usesRemnants = usesRemnants;
    this.work = work;
    this.listed = listed;
    listed.splits().forEach(split -> splits.put(split.parent(), split));
    for (Partition partition : new Partitioning(listed.table(), listed.initialCount()).all()) {
      salvage(partition, null);
    }
  }

  Partitioning partitioning() {
    return new Partitioning(listed.table(), listed.initialCount(), List.copyOf(splits.values()));
  }

  /// Whether no write and no change record can be missing.
  boolean isComplete() {
    return isComplete;
  }

  Stream<SalvagedGroup> active() {
    return groups.stream().filter(each -> !each.state().isSplit());
  }

  /// @param parent null unless the store has the partition's state from its parent's split
  private List<SalvagedGroup> salvage(Partition partition, @Nullable SalvagedGroup parent)
      throws IOException {
    @Nullable Split split = knownSplit(partition);
    boolean needsItems = split == null || !areIndependent(partition, split);
    if (split != null && !needsItems && split.state() == Split.State.SETTLED) {
      Pairs.clear(work.store(), PartitionKeys.ofGroup(partition));
      Pairs.delete(work.store(), StoredKeys.replicaState(partition.group()));
      return salvageChildren(partition, split, null);
    }
    List<Survivors.Copy> copies = copies(partition, needsItems);
    GroupSalvage salvage = new GroupSalvage(work, partition);
    if (!copies.isEmpty()) {
      salvage.startFrom(copies);
    } else if (parent != null) {
      salvage.startFrom(parent);
    }
    salvage.advance(listed.end(partition.group()));
    SalvagedGroup group = salvage.finish(split);
    @Nullable SplitRecord end = SplitRecord.load(work.store(), partition);
    if (end == null) {
      List<Remnant> remnants = work.survivors().remnants(partition);
      if (usesRemnants
          && group.state().newestCommit() == 0
          && !group.isComplete()
          && !remnants.isEmpty()) {
        group = group.filledFrom(remnants);
      }
      keep(group);
      successors.put(group.group(), List.of(group));
      return List.of(group);
    }
    Split made = recordParent(group, splitInto(partition, end.children().getFirst()));
    return salvageChildren(
        partition, made, copies.isEmpty() || copies.getFirst().state().hasItems() ? group : null);
  }

  private Split recordParent(SalvagedGroup parent, Split split) throws IOException {
    Split made =
        split.state() == Split.State.PLANNED ? split.doneAt(doneMillis(parent, split)) : split;
    if (made.state() == Split.State.DONE && !parent.isEmpty()) {
      keep(parent);
    } else {
      work.discard(parent);
      if (made.state() == Split.State.DONE) {
        isComplete = false;
        work.notes()
            .add("Any stream records of the split partition " + parent.group() + " are lost.");
      }
      made = made.with(Split.State.SETTLED);
    }
    splits.put(parent.group(), made);
    return made;
  }

  /// The time must follow the start of the stream, so that the children's shards have parents.
  private static long doneMillis(SalvagedGroup parent, Split split) {
    return Stream.concat(
            Stream.ofNullable(parent.schema().stream()),
            Stream.ofNullable(parent.schema().capture()))
        .mapToLong(stream -> TableStreams.createdMillis(stream.label()) + 1)
        .reduce(
            Math.max(split.millis(), TimeUnit.MICROSECONDS.toMillis(parent.state().newestCommit())),
            Math::max);
  }

  private List<SalvagedGroup> salvageChildren(
      Partition partition, Split split, @Nullable SalvagedGroup parent) throws IOException {
    List<SalvagedGroup> active = new ArrayList<>();
    for (Partition child : partition.split(split.at(), split.first())) {
      active.addAll(salvage(child, parent));
    }
    successors.put(partition.group(), active);
    return active;
  }

  /// Every node reads the system tables later on.
  private void keep(SalvagedGroup group) throws IOException {
    groups.add(group);
    isComplete &= group.isComplete();
    if (!work.isMember(group.members()) && !ReservedGroups.has(group.group())) {
      work.discard(group);
    }
  }

  private List<Survivors.Copy> copies(Partition partition, boolean needsItems) {
    return work.survivors().copies(partition.group()).stream()
        .filter(copy ->
            copy.state().partition().equals(partition) && (copy.state().hasItems() || !needsItems))
        .toList();
  }

  /// Returns the partition's split if it is known to have taken place.
  private @Nullable Split knownSplit(Partition partition) throws IOException {
    @Nullable Partition child = work.survivors().child(partition.group());
    if (child != null) {
      return splitInto(partition, child);
    }
    @Nullable Split split = listed.end(partition.group());
    return split == null
            || split.state() != Split.State.PLANNED
            || hasSnapshot(split.first())
            || hasSnapshot(split.first() + 1)
        ? split
        : null;
  }

  private Split splitInto(Partition parent, Partition child) {
    boolean isFirst = child.from().equals(parent.from());
    long first = isFirst ? child.group() : child.group() - 1;
    @Nullable Split split = listed.end(parent.group());
    return split != null && split.first() == first
        ? split
        : new Split(
            parent.group(), isFirst ? child.to() : child.from(), first, 0, Split.State.PLANNED);
  }

  /// Whether the items of both children have survived apart from the parent.
  private boolean areIndependent(Partition parent, Split split) throws IOException {
    for (Partition child : parent.split(split.at(), split.first())) {
      @Nullable Split next = knownSplit(child);
      if (copies(child, true).isEmpty()
          && !hasSnapshot(child.group())
          && (next == null || !areIndependent(child, next))) {
        return false;
      }
    }
    return true;
  }

  private boolean hasSnapshot(long group) throws IOException {
    @Nullable ArchivedCopies archive = work.archive();
    return archive != null && archive.hasSnapshot(group);
  }
}
