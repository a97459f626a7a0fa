package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.NotLeader;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageOutcome;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.cluster.message.ReadFailed;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.ReadRejected;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replicates one table partition to one partition of a global index. Runs on the table partition's
/// leader, with at most one batch in flight.
///
/// All fields are caches. The authoritative position is stored in the index partition, which
/// rejects a batch that starts anywhere else and responds with its position.
final class IndexFollower {
  /// Retry delay while the index is still catching up with this partition's split parent.
  private static final Duration PARENT_RETRY_DELAY = Duration.ofMillis(10);

  private final Propagator propagator;
  private final Environment environment;
  private final IndexOptions options;
  private final GlobalIndex index;

  /// The target index partition.
  private final Partition indexPartition;

  /// The table replica, which was the leader when last checked.
  private final StorageReplica base;

  /// Written before `busy` is cleared.
  private volatile IndexPosition position = IndexPosition.START;

  /// The position up to which all changes relevant to this index partition have been delivered. It
  /// may be ahead of the stored position, because irrelevant changes are not sent.
  private volatile ChangePosition seen = ChangePosition.START;

  /// Whether the index partition has reported its position during this leadership.
  private volatile boolean isPositionKnown;

  private volatile boolean busy;

  /// The table partition's applied slot when this follower last ran out of work.
  private volatile long idleAt = -1;

  /// Nothing is sent before this time, on the monotonic clock.
  private volatile long pausedUntil;

  private volatile long backlog;

  /// The table slot up to which the index reflects every change, or −1 if unknown.
  private volatile long caughtUpSlot = -1;

  /// Whether activation of the index in the catalogue is in progress or done.
  private volatile boolean activated;

  IndexFollower(
      Propagator propagator, GlobalIndex index, Partition indexPartition, StorageReplica base) {
    this.propagator = propagator;
    this.environment = propagator.environment();
    this.options = propagator.options();
    this.index = index;
    this.indexPartition = indexPartition;
    this.base = base;
    this.pausedUntil = environment.clock().monotonicNanos();
  }

  StorageReplica base() {
    return base;
  }

  GlobalIndex index() {
    return index;
  }

  Partition indexPartition() {
    return indexPartition;
  }

  boolean isBackfilled() {
    return isPositionKnown && position.isBackfilled(base.partition());
  }

  /// Whether this follower should activate the index. Only the follower that links the first
  /// partitions of the table and the index does so.
  boolean shouldActivate() {
    boolean isFirst = base.partition().from().length() == 0 && indexPartition.from().length() == 0;
    return isFirst && base.serves() && isBackfilled() && !activated;
  }

  void setActivated(boolean value) {
    activated = value;
  }

  /// Whether the index has applied all changes of a split parent and moved on to its children.
  boolean isAtEnd() {
    SplitRecord splitRecord = base.lineage().splitRecord();
    return isPositionKnown
        && splitRecord != null
        && position.upTo().equals(ChangePosition.endOf(splitRecord.slot()));
  }

  /// Returns the backfill progress, from 0 to 1.
  double backfillProgress() {
    return isBackfilled() ? 1 : PartitionKeys.fraction(base.partition(), position.filled().array());
  }

  /// Returns the position up to which the index no longer needs change records, or null if unknown.
  @Nullable ChangePosition done() {
    return isPositionKnown ? followed() : null;
  }

  private ChangePosition followed() {
    return seen.compareTo(position.upTo()) > 0 ? seen : position.upTo();
  }

  /// Returns the approximate number of changes that the index has yet to apply.
  long backlog() {
    return backlog;
  }

  /// Returns the table slot up to which the index has every change, or −1 if unknown.
  long caughtUpSlot() {
    return caughtUpSlot;
  }

  boolean isBusy() {
    return busy;
  }

  /// Sends the next batch, if any. Must not be called concurrently.
  void advance() {
    if (busy || environment.clock().monotonicNanos() - pausedUntil < 0) {
      return;
    }
    if (idleAt == base.state().appliedSlot()) {
      return;
    }
    busy = true;
    environment.tasks().reads().execute(this::step);
  }

  private void step() {
    long applied = base.state().appliedSlot();
    IndexBatch batch = null;
    List<ChangeRecord> records = List.of();
    boolean all = false;
    SplitRecord splitRecord = base.lineage().splitRecord();
    try {
      if (!base.lineage().deliversChanges() || applied < position.upTo().slot()) {
        // This replica is not the leader, or lags behind what another leader has propagated. It may
        // regain leadership without a new entry, so do not mark it as idle.
        idleAt = -1;
        busy = false;
        return;
      }
      if (isAtEnd()) {
        markCaughtUp(applied);
        becomeIdle(applied);
        return;
      }
      if (isInherited() && !isPositionKnown) {
        requestPosition();
        return;
      }
      if (position.equals(IndexPosition.START)) {
        // A new index starts at the current position. The backfill covers all earlier changes.
        IndexPosition first =
            new IndexPosition(ChangePosition.endOf(applied), IndexPosition.START.filled());
        batch = new IndexBatch(base.group(), position, first, List.of(), IndexBatch.Size.NONE);
        all = splitRecord != null;
      } else {
        Page page = isBackfilled() || splitRecord != null ? null : page();
        // Read this after the page, so that it covers every applied change, including those the
        // page reflects.
        ChangePosition newest = ChangeRecords.newest(base.store(), base.group());
        records = base.changes(followed(), options.recordsMax(), options.bytesMax());
        all = last(records).compareTo(newest) >= 0;
        batch = batch(all ? page : null, records);
      }
      if (splitRecord != null && all) {
        batch = last(batch, splitRecord);
      }
    } catch (IOException _) {
      retry();
      return;
    }
    backlog = records.isEmpty() ? 0 : Math.max(0, applied - followed().slot());
    if (batch == null) {
      markCaughtUp(applied);
      becomeIdle(applied);
    } else if (canSkip(batch)) {
      seen = batch.to().upTo();
      markCaughtUp(all ? applied : seen.slot() - 1);
      if (all) {
        becomeIdle(applied);
      } else {
        idleAt = -1;
        end();
      }
    } else {
      send(batch, records, all ? applied : last(records).slot() - 1);
    }
  }

  /// Whether the index followed this partition's split parent. If so, it must finish the parent
  /// first and then continues from that position.
  private boolean isInherited() {
    ParentRecord origin = base.lineage().parentRecord();
    return origin != null && origin.hadIndex(index);
  }

  /// Reads the index partition's position, which does not exist until it has finished the split
  /// parent.
  private void requestPosition() {
    byte[] key = StoredKeys.indexPosition(indexPartition.group(), base.group());
    propagator.readPosition(
        new Request.Read(indexPartition.group(), key, true),
        outcome -> {
          if (outcome instanceof ReadOutcome.Item(var item) && item != null) {
            onPosition(IndexPosition.of(item), caughtUpSlot);
          } else {
            pausedUntil = environment.clock().monotonicNanos() + PARENT_RETRY_DELAY.toNanos();
            idleAt = -1;
            end();
          }
        });
  }

  /// Returns the final batch of a split parent, which hands the index's position to the children.
  private IndexBatch last(@Nullable IndexBatch batch, SplitRecord splitRecord) {
    IndexPosition end =
        new IndexPosition(ChangePosition.endOf(splitRecord.slot()), position.filled());
    IndexBatch changes =
        batch == null
            ? new IndexBatch(base.group(), position, end, List.of(), IndexBatch.Size.NONE)
            : batch;
    return changes.last(end, splitRecord.children().stream().map(Partition::group).toList());
  }

  /// Whether the batch can be skipped because it changes only the position. The position is still
  /// sent occasionally, because a new leader resumes reading there.
  private boolean canSkip(IndexBatch batch) {
    return isBackfilled()
        && batch.changes().isEmpty()
        && batch.children().isEmpty()
        && batch.to().upTo().slot() - position.upTo().slot() < options.positionLagMax();
  }

  private ChangePosition last(List<ChangeRecord> records) {
    return records.isEmpty() ? followed() : records.getLast().position();
  }

  /// Builds a batch from change records and an optional backfill page.
  ///
  /// @param page null if there is no page, or if the records do not cover all changes that it
  ///   reflects
  private @Nullable IndexBatch batch(@Nullable Page page, List<ChangeRecord> records) {
    BatchBuilder builder = new BatchBuilder(index, indexPartition, base.partition(), position);
    if (page != null) {
      Bytes end =
          page.last() == null
              ? IndexPosition.end(base.partition())
              : new Bytes(
                  StoredKeys.successor(
                      BatchBuilder.storedKey(index, base.partition(), page.last()).array()));
      builder.backfill(page.items(), end);
      pausedUntil = environment.clock().monotonicNanos() + nanosFor(page.evaluated());
    }
    records.forEach(builder::apply);
    return builder.build();
  }

  /// Reads the next page of items to backfill.
  private Page page() throws IOException {
    StoredKeys.Range all = PartitionKeys.items(base.partition());
    byte[] filled = position.filled().array();
    // After a split, the position may be inherited from the parent and precede this partition's
    // range.
    byte[] from = Arrays.compareUnsigned(filled, all.from()) > 0 ? filled : all.from();
    PageRead read =
        new PageRead(
            new StoredKeys.Range(from, all.to()),
            false,
            options.backfillItemsMax(),
            options.bytesMax(),
            null,
            null);
    return switch (base.readForNode(read)) {
      case PageOutcome.Read(var page) -> page;
      case NotLeader _ -> throw new IOException("this replica is no longer the leader");
      case ReadRejected(var error) -> throw new IOException(error);
      case ReadFailed(var reason) -> throw new IOException(reason);
    };
  }

  private long nanosFor(int items) {
    return items * 1_000_000_000L / options.backfillItemsPerSecond();
  }

  /// Sends a batch to the index partition.
  ///
  /// @param upTo the table slot up to which the index is complete once the batch is applied
  private void send(IndexBatch batch, List<ChangeRecord> records, long upTo) {
    propagator.send(
        new Request.ApplyIndexBatch(indexPartition.group(), batch),
        outcome -> onResponse(batch, records, upTo, outcome));
  }

  private void onResponse(
      IndexBatch batch, List<ChangeRecord> records, long upTo, WriteOutcome outcome) {
    switch (outcome) {
      case WriteOutcome.Applied _ -> {
        onPosition(batch.to(), upTo);
        propagator.onPropagated(batch, records);
      }
      case WriteOutcome.ConditionFailed(var item) -> {
        propagator.onRejected();
        onPosition(IndexPosition.of(item), caughtUpSlot);
      }
      default -> retry();
    }
  }

  private void onPosition(IndexPosition at, long upTo) {
    position = at;
    isPositionKnown = true;
    idleAt = -1;
    markCaughtUp(upTo);
    propagator.onPosition(this);
    end();
  }

  /// Records that the index is complete up to a slot. Ignored during backfill, when older items are
  /// still missing. Must be called before `busy` is cleared.
  private void markCaughtUp(long slot) {
    if (slot > caughtUpSlot && isBackfilled()) {
      caughtUpSlot = slot;
      propagator.reached(indexPartition.group(), base.group(), slot);
    }
  }

  private void becomeIdle(long applied) {
    idleAt = applied;
    backlog = 0;
    busy = false;
    if (applied != base.state().appliedSlot()) {
      // Entries applied while this follower was busy did not trigger a poll.
      propagator.schedule(base);
    }
  }

  private void retry() {
    idleAt = -1;
    pausedUntil = environment.clock().monotonicNanos() + options.retryAfter().toNanos();
    end();
  }

  private void end() {
    busy = false;
    propagator.poll(base, pausedUntil);
  }
}
