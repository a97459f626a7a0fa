package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.GlobalIndexEntry;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.replication.partition.SplitRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The progress of all partitions of an index on one table partition. Decides what to read next and
/// turns each [Round] into batches. Performs no I/O and is not thread-safe. See the package
/// documentation for the correctness argument.
///
/// An index partition has its own [Target] only while its position differs from that of the rest.
final class Targets {
  /// A batch that is ready to be sent.
  ///
  /// @param records the changes that it delivers
  record Delivery(Target target, IndexBatch batch, List<ChangeRecord> records) {}

  /// The part of a round that affects one index partition.
  private record Share(List<BinaryItem> items, List<ChangeRecord> records) {
    Share() {
      this(new ArrayList<>(0), new ArrayList<>(0));
    }
  }

  private final GlobalIndex index;
  private final Partition base;

  /// The individually tracked index partitions, by group.
  private Map<Long, Target> tracked = new LinkedHashMap<>(0);

  /// Stands for all other index partitions. It is never busy.
  private final Target rest;

  private Partitioning partitioning;

  /// The table partition's split, or null.
  private @Nullable SplitRecord split;

  /// @param start a position up to which nothing remains to be sent to any index partition
  /// @param probesAll whether every index partition must first report its position
  Targets(
      GlobalIndex index,
      Partition base,
      Partitioning partitioning,
      IndexPosition start,
      boolean probesAll) {
    this.index = index;
    this.base = base;
    this.partitioning = partitioning;
    this.rest = new Target(Partition.whole(index.id()), start, false);
    if (probesAll) {
      trackAll(true);
    }
  }

  /// Adapts to the current state of the cluster. Call this before planning a round.
  @SuppressWarnings("ReferenceEquality")
  void update(Partitioning current, @Nullable SplitRecord splitRecord) {
    split = splitRecord;
    if (current != partitioning) {
      repartition(current);
    }
    if (split != null) {
      // Every index partition must hand its position to the table partition's children.
      trackAll(false);
    }
  }

  private void trackAll(boolean needsProbe) {
    if (hasRest()) {
      for (Partition each : partitioning.all()) {
        tracked.computeIfAbsent(each.group(), _ -> new Target(each, rest.position, needsProbe));
      }
    }
  }

  /// Replaces the targets of split index partitions with those of their children.
  private void repartition(Partitioning current) {
    partitioning = current;
    for (Target parent : List.copyOf(tracked.values())) {
      if (!current.has(parent.partition.group())) {
        tracked.remove(parent.partition.group());
        for (Partition child : current.all()) {
          if (PartitionKeys.overlap(parent.partition, child)) {
            tracked.put(child.group(), new Target(child, parent.position, parent.needsProbe));
          }
        }
      }
    }
  }

  private boolean hasRest() {
    return tracked.size() < partitioning.count();
  }

  /// Returns the individually tracked index partitions.
  Collection<Target> tracked() {
    return tracked.values();
  }

  private List<Target> all() {
    List<Target> all = new ArrayList<>(tracked.values());
    if (hasRest()) {
      all.add(rest);
    }
    return all;
  }

  /// Stops tracking the index partitions that are level with the rest.
  void compact() {
    if (split != null || tracked.isEmpty()) {
      return;
    }
    if (!hasRest()) {
      rest.position = floor();
      rest.backlog = tracked.values().stream().mapToLong(each -> each.backlog).max().orElse(0);
    }
    tracked.values().removeIf(this::isLevel);
    if (tracked.isEmpty()) {
      // A hash table never shrinks.
      tracked = new LinkedHashMap<>(0);
    }
  }

  private boolean isLevel(Target target) {
    return target.state == Target.State.READY
        && !target.needsProbe
        && target.position.upTo().equals(rest.position.upTo())
        && (target.position.filled().equals(rest.position.filled())
            || (!needsPage(target) && !needsPage(rest)));
  }

  /// Returns a position up to which nothing remains to be sent to any index partition.
  IndexPosition floor() {
    IndexPosition floor = hasRest() ? rest.position : null;
    for (Target target : tracked.values()) {
      floor = floor == null ? target.position : floor.min(target.position);
    }
    return Objects.requireNonNull(floor, "an index has a partition");
  }

  /// Whether every probe has been answered.
  boolean isKnown() {
    return tracked.values().stream().noneMatch(target -> target.needsProbe);
  }

  /// Returns the approximate number of undelivered changes of the slowest index partition.
  long backlog(long applied) {
    long backlog = 0;
    for (Target target : all()) {
      long behind = applied - target.position.upTo().slot();
      backlog = Math.max(backlog, Math.min(target.backlog, behind));
    }
    return backlog;
  }

  private boolean needsPage(Target target) {
    return split == null && !target.position.isBackfilled(base);
  }

  /// Returns the targets that can use a round now.
  ///
  /// @param applied the table partition's applied slot, read before [#update]
  /// @param mayBackfill whether the rate limit allows another page
  List<Target> due(long applied, boolean mayBackfill) {
    // Targets that are being backfilled advance together, so that they share their pages.
    boolean readsPage =
        mayBackfill
            && tracked.values().stream()
                .noneMatch(
                    each -> each.state == Target.State.BUSY && !each.needsProbe && needsPage(each));
    List<Target> due = all();
    due.removeIf(target -> !isDue(target, applied, readsPage));
    return due;
  }

  private boolean isDue(Target target, long applied, boolean readsPage) {
    ChangePosition upTo = target.position.upTo();
    // A target that is ahead of this replica has received changes from a later leader.
    if (target.state != Target.State.READY || target.needsProbe || upTo.slot() > applied) {
      return false;
    }
    long last = split == null ? applied : split.slot();
    return needsPage(target) ? readsPage : upTo.compareTo(ChangePosition.endOf(last)) < 0;
  }

  /// Whether another table change could make a target due, or end the table partition. Otherwise
  /// every index partition is waiting for a response or a timer.
  boolean awaitsChanges() {
    return hasRest()
        || tracked.values().stream().anyMatch(each -> each.state == Target.State.READY);
  }

  /// Returns the position from which a round for the given targets must read.
  static IndexPosition start(List<Target> due) {
    return due.stream().map(target -> target.position).reduce(IndexPosition::min).orElseThrow();
  }

  /// Returns a batch that starts an empty index partition at the current change. The backfill
  /// covers all earlier changes. Any other index partition rejects the batch and reports its
  /// position.
  IndexBatch probe(long applied) {
    ChangePosition now = ChangePosition.endOf(split == null ? applied : split.slot());
    IndexPosition first = new IndexPosition(now, IndexPosition.START.filled());
    IndexBatch batch = IndexBatch.empty(base.group(), IndexPosition.START, first);
    return split == null ? batch : last(batch, split);
  }

  /// Distributes a round. Targets that it does not affect advance at once; the others become busy.
  ///
  /// @param due the result of [#due], for which the round was read
  List<Delivery> plan(List<Target> due, Round round, long applied) {
    Map<Target, Share> shares = new LinkedHashMap<>();
    due.forEach(target -> shares.put(target, new Share()));
    Round.Backfill page = round.page();
    for (BinaryItem item : page == null ? List.<BinaryItem>of() : page.items()) {
      Partition owner = owner(GlobalIndexEntry.of(index, item));
      if (owner != null
          && !position(owner).covers(BatchBuilder.storedKey(index, base, item).array())) {
        share(owner, shares).items.add(item);
      }
    }
    round.records().forEach(change -> distribute(change, shares));
    List<Delivery> deliveries = new ArrayList<>();
    shares.forEach((target, share) -> {
      IndexBatch batch = batch(target, share, round);
      long pending =
          share.records.isEmpty()
              ? batch.to().upTo().slot()
              : share.records.getFirst().position().slot() - 1;
      target.backlog = Math.max(0, applied - pending);
      if (mustSend(share, batch)) {
        target.state = Target.State.BUSY;
        deliveries.add(new Delivery(target, batch, share.records));
      } else {
        target.position = batch.to();
      }
    });
    return deliveries;
  }

  /// Adds a change to the shares of the index partitions that hold its old and its new entry.
  private void distribute(ChangeRecord change, Map<Target, Share> shares) {
    GlobalIndexEntry before = GlobalIndexEntry.of(index, change.before());
    GlobalIndexEntry after = GlobalIndexEntry.of(index, change.after());
    if (!Objects.equals(before, after)) {
      Partition left = owner(before);
      Partition entered = owner(after);
      add(change, left, shares);
      if (!Objects.equals(left, entered)) {
        add(change, entered, shares);
      }
    }
  }

  private void add(ChangeRecord change, @Nullable Partition owner, Map<Target, Share> shares) {
    if (owner != null && change.position().compareTo(position(owner).upTo()) > 0) {
      share(owner, shares).records.add(change);
    }
  }

  private @Nullable Partition owner(@Nullable GlobalIndexEntry entry) {
    return entry == null ? null : PartitionKeys.partition(partitioning, entry.key().array());
  }

  private IndexPosition position(Partition owner) {
    return tracked.getOrDefault(owner.group(), rest).position;
  }

  /// Returns an index partition's share, and starts tracking the partition if necessary. The share
  /// of a partition that takes no part in the round is discarded, because a later round reads it
  /// again.
  private Share share(Partition owner, Map<Target, Share> shares) {
    Target target = tracked.get(owner.group());
    if (target == null && shares.containsKey(rest)) {
      target = new Target(owner, rest.position, false);
      tracked.put(owner.group(), target);
      shares.put(target, new Share());
    }
    Share share = target == null ? null : shares.get(target);
    return share == null ? new Share() : share;
  }

  private IndexBatch batch(Target target, Share share, Round round) {
    BatchBuilder builder = new BatchBuilder(index, target.partition, base, target.position);
    Round.Backfill page = round.page();
    if (page != null && target.position.filled().compareTo(page.end()) < 0) {
      builder.backfill(share.items, page.end());
    }
    share.records.forEach(builder::apply);
    IndexBatch batch = builder.build(round.upTo());
    return split != null && round.isCurrent() ? last(batch, split) : batch;
  }

  /// Returns the final batch of a split parent, which hands the index's position to the children.
  private static IndexBatch last(IndexBatch batch, SplitRecord split) {
    IndexPosition end = new IndexPosition(ChangePosition.endOf(split.slot()), batch.to().filled());
    return batch.last(end, split.children().stream().map(Partition::group).toList());
  }

  private static boolean mustSend(Share share, IndexBatch batch) {
    // A change to an item that is not backfilled yet changes no entry. It is sent nevertheless, so
    // that the index partition rejects a former leader's page with the old item.
    return !share.records.isEmpty() || !share.items.isEmpty() || !batch.children().isEmpty();
  }
}
