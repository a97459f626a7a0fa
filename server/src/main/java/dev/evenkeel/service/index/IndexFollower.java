package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.IndexPosition;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.replication.partition.ChangeRecords;
import dev.evenkeel.replication.partition.ParentRecord;
import dev.evenkeel.replication.partition.SplitRecord;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Replicates one table partition to all partitions of a global index. Runs on the table
/// partition's leader, with at most one request in flight per index partition.
///
/// All work happens in steps on the read pool, one step at a time. Responses and timers only queue
/// an event for the next step. All fields are caches: the authoritative state is the [Checkpoint]
/// and the positions that the index partitions store.
final class IndexFollower {
  /// Retry delay while the index is still catching up with this partition's split parent.
  private static final Duration PARENT_RETRY_DELAY = Duration.ofMillis(10);

  /// Added to that delay per index partition, which bounds the total rate of retries.
  private static final Duration PARENT_RETRY_SPACING = Duration.ofMillis(1);

  /// A backfill page becomes one replicated write for each index partition. Such a write costs the
  /// cluster more than a slice of items does, so each gets this many slices.
  private static final int SLICES_PER_BATCH = 2;

  /// The records, and the batches and messages that are made from them.
  private static final int ROUND_COPIES = 2;

  private static final Duration MEMORY_RETRY_DELAY = Duration.ofMillis(20);
  private static final Duration RESUME_POLL_INTERVAL = Duration.ofSeconds(1);

  /// A read that had to wait is usually followed by others, so batches do not linger for this long.
  private static final Duration HURRY = Duration.ofSeconds(1);

  /// The state after a step.
  ///
  /// @param floor a position up to which nothing remains to be sent, or null if unknown
  /// @param released the position up to which change records may be deleted, or null if unknown
  /// @param backlog the approximate number of changes that the index has yet to apply
  private record Status(
      @Nullable IndexPosition floor, @Nullable ChangePosition released, long backlog) {}

  /// The state that is rebuilt whenever the follower resumes from the checkpoint.
  private record Session(Checkpoint checkpoint, Targets targets) {}

  private final Propagator propagator;
  private final Environment environment;
  private final IndexOptions options;
  private final GlobalIndex index;
  private final long startedMillis;

  /// The table replica, which was the leader when last checked.
  private final StorageReplica base;

  private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
  private volatile boolean isStepping;
  private volatile Status status = new Status(null, null, 0);

  /// A step is due once the table partition has applied more than this slot.
  private volatile long idleUpTo = -1;

  /// Whether activation of the index in the catalogue is in progress or done.
  private volatile boolean activated;

  /// Why the last step failed, or null if it succeeded.
  private volatile @Nullable IOException failure;

  /// When batches may linger again, on the monotonic clock.
  private volatile long hurriedUntil;

  // The fields below are accessed only by steps.

  private @Nullable Session session;
  private Partitioning partitioning;

  /// The memory that the last round needed and did not get, or 0.
  private long missingBytes;

  /// When the next backfill page may be read, on the monotonic clock.
  private long nextPageAt;

  /// When the next batch has lingered long enough, on the monotonic clock.
  private long nextRoundAt;

  /// When the latest timer fires, on the monotonic clock, or null if it has fired.
  private @Nullable Long timerAt;

  IndexFollower(Propagator propagator, GlobalIndex index, StorageReplica base) {
    this.propagator = propagator;
    this.environment = propagator.environment();
    this.options = propagator.options();
    this.index = index;
    this.base = base;
    this.partitioning = index.partitioning();
    this.startedMillis = environment.clock().wallMillis();
    this.nextPageAt = now();
    this.nextRoundAt = nextPageAt;
    this.hurriedUntil = nextPageAt;
  }

  long startedMillis() {
    return startedMillis;
  }

  StorageReplica base() {
    return base;
  }

  @Nullable IOException failure() {
    return failure;
  }

  GlobalIndex index() {
    return index;
  }

  /// Whether this follower should activate the index. Only the table's first partition does so.
  boolean shouldActivate() {
    return !activated
        && base.partition().from().length() == 0
        && base.serves()
        && isBackfilled(status.floor);
  }

  void setActivated(boolean value) {
    activated = value;
  }

  private boolean isBackfilled(@Nullable IndexPosition floor) {
    return floor != null && floor.isBackfilled(base.partition());
  }

  /// Whether the index has applied all changes of a split parent and moved on to its children.
  boolean isAtEnd() {
    SplitRecord split = base.lineage().splitRecord();
    IndexPosition floor = status.floor;
    return floor != null
        && split != null
        && floor.upTo().equals(ChangePosition.endOf(split.slot()));
  }

  /// Returns the backfill progress, from 0 to 1.
  double backfillProgress() {
    IndexPosition floor = status.floor;
    if (floor == null) {
      return 0;
    }
    return isBackfilled(floor)
        ? 1
        : PartitionKeys.fraction(base.partition(), floor.filled().array());
  }

  /// Returns the position up to which the index no longer needs change records, or null if unknown.
  @Nullable ChangePosition done() {
    return status.released;
  }

  /// Returns the approximate number of changes that the index has yet to apply.
  long backlog() {
    return status.backlog;
  }

  /// Returns the table slot up to which the index has every change, or −1 if that is unknown or
  /// older items are still missing.
  long caughtUpSlot() {
    IndexPosition floor = status.floor;
    if (floor == null || !isBackfilled(floor)) {
      return -1;
    }
    long slot = floor.upTo().slot();
    if (!floor.upTo().equals(ChangePosition.endOf(slot))) {
      return slot - 1;
    }
    return isAtEnd() ? Long.MAX_VALUE : slot;
  }

  /// Sends the changes that are lingering. Thread-safe.
  void hurry() {
    hurriedUntil = now() + HURRY.toNanos();
    post(() -> {});
  }

  private boolean isLingering() {
    long now = now();
    return now - nextRoundAt < 0 && now - hurriedUntil >= 0;
  }

  /// Whether a step should start. A step that is running checks this again when it ends.
  boolean hasWork() {
    return !isStepping && (!events.isEmpty() || base.state().appliedSlot() > idleUpTo);
  }

  /// Starts a step if there is work. Must not be called concurrently.
  void advance() {
    if (hasWork()) {
      isStepping = true;
      environment.tasks().reads().execute(this::step);
    }
  }

  private void step() {
    for (Runnable event = events.poll(); event != null; event = events.poll()) {
      event.run();
    }
    Status before = status;
    try {
      work();
      failure = null;
    } catch (IOException e) {
      failure = e;
      idleUpTo = Long.MAX_VALUE;
      wakeAt(now() + options.retryAfter().toNanos());
    }
    isStepping = false;
    propagator.onStep(this);
    boolean isLagging = status.backlog > options.backlogMax();
    if (hasWork() || isLagging != before.backlog > options.backlogMax()) {
      propagator.schedule(base);
    }
  }

  private void work() throws IOException {
    // Read this first: if it includes a split, the split record is visible too.
    long applied = base.state().appliedSlot();
    SplitRecord split = base.lineage().splitRecord();
    requireLeadership();
    partitioning = propagator.partitioning(index, partitioning);
    Session current = session == null ? resume() : session;
    session = current;
    Targets targets = current.targets;
    targets.update(partitioning, split);
    for (Target target : targets.tracked()) {
      if (target.state == Target.State.PAUSED && now() - target.pausedUntil >= 0) {
        target.state = Target.State.READY;
      }
      if (target.state == Target.State.READY && target.needsProbe) {
        probe(target, targets.probe(applied));
      }
    }
    targets.compact();
    if (propagator.backfillPace().isPaused() && base.state().items().count() > 0) {
      nextPageAt = now() + RESUME_POLL_INTERVAL.toNanos();
    }
    List<Target> due = isLingering() ? List.of() : targets.due(applied, now() - nextPageAt >= 0);
    if (due.isEmpty()) {
      missingBytes = 0;
    } else {
      sendRound(current, due, applied, split == null);
    }
    IndexPosition floor = targets.isKnown() ? targets.floor() : null;
    if (floor != null && split == null) {
      checkpoint(current.checkpoint, floor);
    }
    IndexPosition resumesAt = current.checkpoint.position();
    status =
        new Status(floor, resumesAt == null ? null : resumesAt.upTo(), targets.backlog(applied));
    scheduleNext(targets, applied);
  }

  /// Reads and sends a round, if there is memory for it. The last response releases the memory.
  private void sendRound(Session current, List<Target> due, long applied, boolean hasItems)
      throws IOException {
    Reservation memory = environment.memory().indexes().openEssential();
    AtomicInteger users = new AtomicInteger(1);
    Runnable release =
        () -> {
          if (users.decrementAndGet() == 0) {
            memory.close();
          }
        };
    try {
      if (!memory.tryAdd(missingBytes)) {
        return;
      }
      Round round = read(Targets.start(due), applied, hasItems);
      missingBytes = ROUND_COPIES * round.bytes();
      if (!memory.tryResize(missingBytes)) {
        return;
      }
      missingBytes = 0;
      if (!round.records().isEmpty()) {
        current.checkpoint.onRead(round.records().getLast().position());
        if (round.isCurrent() && round.page() == null) {
          nextRoundAt = now() + options.linger().toNanos();
        }
      }
      List<Targets.Delivery> deliveries = current.targets.plan(due, round, applied);
      users.addAndGet(deliveries.size());
      deliveries.forEach(each -> sendWhenDue(each, release));
      current.targets.compact();
    } finally {
      release.run();
    }
  }

  private void requireLeadership() throws IOException {
    if (!base.lineage().deliversChanges()) {
      throw new IOException("this replica is no longer the leader");
    }
  }

  /// Starts from the checkpoint or, if there is none, from the oldest change record.
  private Session resume() throws IOException {
    ChangePosition trimmed = ChangeRecords.trimmed(base.store(), base.group());
    Checkpoint checkpoint = new Checkpoint(base, index, trimmed, now());
    IndexPosition start = checkpoint.position();
    boolean probesAll = start == null && (isInherited() || isCheaperToProbe(trimmed));
    return new Session(
        checkpoint,
        new Targets(
            index,
            base.partition(),
            partitioning,
            start == null ? new IndexPosition(trimmed, IndexPosition.START.filled()) : start,
            probesAll));
  }

  /// Whether the index followed this partition's split parent. If so, each index partition must
  /// finish the parent first and then continues from that position.
  private boolean isInherited() {
    ParentRecord origin = base.lineage().parentRecord();
    return origin != null && origin.hadIndex(index);
  }

  /// Whether the partition has more items and change records than the index has partitions. Probes
  /// avoid reading a stream's old records, or items that an earlier release has backfilled.
  private boolean isCheaperToProbe(ChangePosition trimmed) throws IOException {
    List<ChangeRecord> oldest = base.changes(trimmed, 1, 1);
    long records =
        oldest.isEmpty() ? 0 : base.state().appliedSlot() - oldest.getFirst().position().slot();
    return base.state().items().count() + records > partitioning.count();
  }

  private Round read(IndexPosition from, long applied, boolean hasItems) throws IOException {
    Pace pace = propagator.backfillPace();
    int slices = SLICES_PER_BATCH * partitioning.count();
    Round round = new RoundReader(base, index, options, pace, slices).read(from, applied, hasItems);
    requireLeadership();
    if (ChangeRecords.trimmed(base.store(), base.group()).compareTo(from.upTo()) > 0) {
      session = null;
      throw new IOException("another leader has delivered and deleted these changes");
    }
    Round.Backfill page = round.page();
    if (page != null) {
      long bytes = page.items().stream().mapToLong(BinaryItem::size).sum();
      nextPageAt = now() + pace.delayAfter(bytes).toNanos();
    }
    return round;
  }

  /// Requests an index partition's position. A split child only reads the position, which does not
  /// exist until the index partition has finished the parent.
  private void probe(Target target, IndexBatch probe) {
    target.state = Target.State.BUSY;
    if (!isInherited()) {
      send(new Targets.Delivery(target, probe, List.of()), () -> {});
      return;
    }
    long group = target.partition.group();
    long delay =
        PARENT_RETRY_DELAY.plus(PARENT_RETRY_SPACING.multipliedBy(partitioning.count())).toNanos();
    propagator.readPosition(
        new Request.Read(group, StoredKeys.indexPosition(group, base.group()), true),
        outcome ->
            post(() -> {
              if (outcome instanceof ReadOutcome.Item(var item) && item != null) {
                target.onStored(IndexPosition.of(item));
              } else {
                target.pause(now() + delay);
              }
            }));
  }

  /// The batches of a backfill are not delayed, because nobody can read the index yet.
  private void sendWhenDue(Targets.Delivery delivery, Runnable onEnd) {
    Duration lag = propagator.remainingLag(delivery.records());
    if (lag.isPositive() && isBackfilled(delivery.batch().to())) {
      environment.tasks().after(lag, () -> send(delivery, onEnd));
    } else {
      send(delivery, onEnd);
    }
  }

  private void send(Targets.Delivery delivery, Runnable onEnd) {
    propagator.send(
        new Request.ApplyIndexBatch(delivery.target().partition.group(), delivery.batch()),
        outcome -> {
          post(() -> onResponse(delivery, outcome));
          onEnd.run();
        });
  }

  private void onResponse(Targets.Delivery delivery, WriteOutcome outcome) {
    switch (outcome) {
      case WriteOutcome.Applied _ -> {
        delivery.target().onStored(delivery.batch().to());
        propagator.onPropagated(delivery.batch(), delivery.records());
      }
      case WriteOutcome.ConditionFailed(var item) -> {
        delivery.target().onStored(IndexPosition.of(item));
        propagator.onRejected();
      }
      default -> delivery.target().pause(now() + options.retryAfter().toNanos());
    }
  }

  private void checkpoint(Checkpoint checkpoint, IndexPosition floor) {
    if (!checkpoint.isBehind(floor)) {
      return;
    }
    long now = now();
    long dueAt = checkpoint.dueAt(floor);
    if (dueAt - now > 0) {
      wakeAt(dueAt);
    } else {
      base.change(
          checkpoint.write(floor),
          now + Request.DEADLINE.toNanos(),
          outcome -> post(() -> checkpoint.onOutcome(floor, outcome, now())));
    }
  }

  /// Determines what starts the next step, apart from responses.
  private void scheduleNext(Targets targets, long applied) {
    for (Target target : targets.tracked()) {
      if (target.state == Target.State.PAUSED) {
        wakeAt(target.pausedUntil);
      }
    }
    if (missingBytes > 0) {
      idleUpTo = Long.MAX_VALUE;
      wakeAt(now() + MEMORY_RETRY_DELAY.toNanos());
      return;
    }
    if (isLingering()) {
      idleUpTo = Long.MAX_VALUE;
      wakeAt(nextRoundAt);
      return;
    }
    if (!targets.due(applied, false).isEmpty()) {
      idleUpTo = -1;
      return;
    }
    if (!targets.due(applied, true).isEmpty()) {
      wakeAt(nextPageAt);
    }
    idleUpTo = targets.awaitsChanges() ? applied : Long.MAX_VALUE;
  }

  /// Makes a step run at the given time or earlier, on the monotonic clock.
  private void wakeAt(long at) {
    long remaining = at - now();
    if (remaining <= 0) {
      events.add(() -> {});
    } else if (timerAt == null || at - timerAt < 0) {
      timerAt = at;
      environment.tasks().after(Duration.ofNanos(remaining), () -> post(() -> onTimer(at)));
    }
  }

  private void onTimer(long at) {
    if (timerAt != null && timerAt == at) {
      timerAt = null;
    }
  }

  /// Queues an event for the next step. Thread-safe.
  private void post(Runnable event) {
    events.add(event);
    if (!isStepping) {
      propagator.schedule(base);
    }
  }

  private long now() {
    return environment.clock().monotonicNanos();
  }
}
