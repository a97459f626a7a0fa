package dev.evenkeel.index;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.codec.StoredKeys;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.ChangeRecord;
import dev.evenkeel.message.IndexBatch;
import dev.evenkeel.message.IndexPosition;
import dev.evenkeel.message.NotLeader;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageOutcome;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Refused;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.Unreadable;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.Partition;
import dev.evenkeel.partition.ChangeRecords;
import dev.evenkeel.partition.Ending;
import dev.evenkeel.partition.Origin;
import dev.evenkeel.replica.StorageReplica;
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
  private static final Duration INHERITED_AFTER = Duration.ofMillis(10);

  private final Propagator propagator;
  private final Environment environment;
  private final IndexOptions options;
  private final GlobalIndex index;

  /// The target index partition.
  private final Partition into;

  /// The table replica, which was the leader when last checked.
  private final StorageReplica base;

  /// Written before `busy` is cleared.
  private volatile IndexPosition position = IndexPosition.START;

  /// The position up to which all changes relevant to this index partition have been delivered. It
  /// may be ahead of the stored position, because irrelevant changes are not sent.
  private volatile ChangePosition seen = ChangePosition.START;

  /// Whether the index partition has reported its position during this leadership.
  private volatile boolean known;

  private volatile boolean busy;

  /// The table partition's applied slot when this follower last ran out of work.
  private volatile long quietAt = -1;

  /// Nothing is sent before this time, on the monotonic clock.
  private volatile long pausedUntil;

  private volatile long backlog;

  /// The table slot up to which the index reflects every change, or −1 if unknown.
  private volatile long level = -1;

  /// Whether activation of the index in the catalogue is in progress or done.
  private volatile boolean announced;

  IndexFollower(Propagator propagator, GlobalIndex index, Partition into, StorageReplica base) {
    this.propagator = propagator;
    this.environment = propagator.environment();
    this.options = propagator.options();
    this.index = index;
    this.into = into;
    this.base = base;
    this.pausedUntil = environment.clock().monotonicNanos();
  }

  StorageReplica base() {
    return base;
  }

  GlobalIndex index() {
    return index;
  }

  Partition into() {
    return into;
  }

  boolean isFilled() {
    return known && position.isFilled(base.partition());
  }

  /// Whether this follower should activate the index. Only the follower that links the first
  /// partitions of the table and the index does so.
  boolean isToBeAnnounced() {
    boolean isFirst = base.partition().from().length() == 0 && into.from().length() == 0;
    return isFirst && base.serves() && isFilled() && !announced;
  }

  void announced(boolean is) {
    announced = is;
  }

  /// Whether the index has applied all changes of a split parent and moved on to its children.
  boolean isAtEnd() {
    Ending ending = base.lineage().ending();
    return known && ending != null && position.upTo().equals(ChangePosition.endOf(ending.slot()));
  }

  /// Returns the backfill progress, from 0 to 1.
  double filled() {
    return isFilled() ? 1 : PartitionKeys.fraction(base.partition(), position.filled().array());
  }

  /// Returns the position up to which the index no longer needs change records, or null if unknown.
  @Nullable ChangePosition done() {
    return known ? followed() : null;
  }

  private ChangePosition followed() {
    return seen.compareTo(position.upTo()) > 0 ? seen : position.upTo();
  }

  /// Returns the approximate number of changes that the index has yet to apply.
  long backlog() {
    return backlog;
  }

  /// Returns the table slot up to which the index has every change, or −1 if unknown.
  long level() {
    return level;
  }

  boolean isBusy() {
    return busy;
  }

  /// Sends the next batch, if any. Must not be called concurrently.
  void advance() {
    if (busy || environment.clock().monotonicNanos() - pausedUntil < 0) {
      return;
    }
    if (quietAt == base.state().appliedSlot()) {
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
    Ending ending = base.lineage().ending();
    try {
      if (!base.lineage().tellsChanges() || applied < position.upTo().slot()) {
        // This replica is not the leader, or lags behind what another leader has propagated. It may
        // regain leadership without a new entry, so do not mark it as idle.
        quietAt = -1;
        busy = false;
        return;
      }
      if (isAtEnd()) {
        reached(applied);
        rest(applied);
        return;
      }
      if (isInherited() && !known) {
        ask();
        return;
      }
      if (position.equals(IndexPosition.START)) {
        // A new index starts at the current position. The backfill covers all earlier changes.
        IndexPosition first =
            new IndexPosition(ChangePosition.endOf(applied), IndexPosition.START.filled());
        batch = new IndexBatch(base.group(), position, first, List.of(), IndexBatch.Size.NONE);
        all = ending != null;
      } else {
        Page page = isFilled() || ending != null ? null : page();
        // Read this after the page, so that it covers every applied change, including those the
        // page reflects.
        ChangePosition newest = ChangeRecords.newest(base.store(), base.group());
        records = base.changes(followed(), options.recordsMax(), options.bytesMax());
        all = last(records).compareTo(newest) >= 0;
        batch = batch(all ? page : null, records);
      }
      if (ending != null && all) {
        batch = last(batch, ending);
      }
    } catch (IOException _) {
      retry();
      return;
    }
    backlog = records.isEmpty() ? 0 : Math.max(0, applied - followed().slot());
    if (batch == null) {
      reached(applied);
      rest(applied);
    } else if (isForOthers(batch)) {
      seen = batch.to().upTo();
      reached(all ? applied : seen.slot() - 1);
      if (all) {
        rest(applied);
      } else {
        quietAt = -1;
        end();
      }
    } else {
      send(batch, records, all ? applied : last(records).slot() - 1);
    }
  }

  /// Whether the index followed this partition's split parent. If so, it must finish the parent
  /// first and then continues from that position.
  private boolean isInherited() {
    Origin origin = base.lineage().origin();
    return origin != null && origin.had(index);
  }

  /// Reads the index partition's position, which does not exist until it has finished the split
  /// parent.
  private void ask() {
    byte[] key = StoredKeys.indexPosition(into.group(), base.group());
    propagator.ask(
        new Request.Read(into.group(), key, true),
        outcome -> {
          if (outcome instanceof ReadOutcome.Item(var item) && item != null) {
            arrived(IndexPosition.of(item), level);
          } else {
            pausedUntil = environment.clock().monotonicNanos() + INHERITED_AFTER.toNanos();
            quietAt = -1;
            end();
          }
        });
  }

  /// Returns the final batch of a split parent, which hands the index's position to the children.
  private IndexBatch last(@Nullable IndexBatch batch, Ending ending) {
    IndexPosition end = new IndexPosition(ChangePosition.endOf(ending.slot()), position.filled());
    IndexBatch changes =
        batch == null
            ? new IndexBatch(base.group(), position, end, List.of(), IndexBatch.Size.NONE)
            : batch;
    return changes.last(end, ending.children().stream().map(Partition::group).toList());
  }

  /// Whether the batch can be skipped because it changes only the position. The position is still
  /// sent occasionally, because a new leader resumes reading there.
  private boolean isForOthers(IndexBatch batch) {
    return isFilled()
        && batch.changes().isEmpty()
        && batch.heirs().isEmpty()
        && batch.to().upTo().slot() - position.upTo().slot() < options.untoldMax();
  }

  private ChangePosition last(List<ChangeRecord> records) {
    return records.isEmpty() ? followed() : records.getLast().position();
  }

  /// Builds a batch from change records and an optional backfill page.
  ///
  /// @param page null if there is no page, or if the records do not cover all changes that it
  ///     reflects
  private @Nullable IndexBatch batch(@Nullable Page page, List<ChangeRecord> records) {
    BatchBuilder builder = new BatchBuilder(index, into, base.partition(), position);
    if (page != null) {
      Bytes end =
          page.last() == null
              ? IndexPosition.end(base.partition())
              : new Bytes(
                  StoredKeys.successor(
                      BatchBuilder.stored(index, base.partition(), page.last()).array()));
      builder.fill(page.items(), end);
      pausedUntil = environment.clock().monotonicNanos() + nanosFor(page.evaluated());
    }
    records.forEach(builder::follow);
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
            options.fillItemsMax(),
            options.bytesMax(),
            null,
            null);
    return switch (base.readForNode(read)) {
      case PageOutcome.Read(var page) -> page;
      case NotLeader _ -> throw new IOException("this replica is no longer the leader");
      case Refused(var error) -> throw new IOException(error);
      case Unreadable(var reason) -> throw new IOException(reason);
    };
  }

  private long nanosFor(int items) {
    return items * 1_000_000_000L / options.fillItemsPerSecond();
  }

  /// Sends a batch to the index partition.
  ///
  /// @param upTo the table slot up to which the index is complete once the batch is applied
  private void send(IndexBatch batch, List<ChangeRecord> records, long upTo) {
    propagator.send(
        new Request.Follow(into.group(), batch), outcome -> heard(batch, records, upTo, outcome));
  }

  private void heard(
      IndexBatch batch, List<ChangeRecord> records, long upTo, WriteOutcome outcome) {
    switch (outcome) {
      case WriteOutcome.Applied _ -> {
        arrived(batch.to(), upTo);
        propagator.propagated(batch, records);
      }
      case WriteOutcome.ConditionFailed(var item) -> {
        propagator.refused();
        arrived(IndexPosition.of(item), level);
      }
      default -> retry();
    }
  }

  private void arrived(IndexPosition at, long upTo) {
    position = at;
    known = true;
    quietAt = -1;
    reached(upTo);
    propagator.arrived(this);
    end();
  }

  /// Records that the index is complete up to a slot. Ignored during backfill, when older items are
  /// still missing. Must be called before `busy` is cleared.
  private void reached(long slot) {
    if (slot > level && isFilled()) {
      level = slot;
      propagator.reached(into.group(), base.group(), slot);
    }
  }

  private void rest(long applied) {
    quietAt = applied;
    backlog = 0;
    busy = false;
    if (applied != base.state().appliedSlot()) {
      // Entries applied while this follower was busy did not trigger a poll.
      propagator.look(base);
    }
  }

  private void retry() {
    quietAt = -1;
    pausedUntil = environment.clock().monotonicNanos() + options.retryAfter().toNanos();
    end();
  }

  private void end() {
    busy = false;
    propagator.lookAt(base, pausedUntil);
  }
}
