package dev.evenkeel.service.index;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.cluster.message.IndexBatch;
import dev.evenkeel.cluster.message.ReadOutcome;
import dev.evenkeel.cluster.message.Request;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.cluster.router.RequestRouter;
import dev.evenkeel.data.model.GlobalIndex;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundScheduler;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.JobMeters;
import dev.evenkeel.platform.task.Pace;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.task.Work;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Propagates changes from locally led partitions to their global indexes. A single loop wakes when
/// change records are applied and sends each index its next batch. Idle partitions cost nothing.
public final class Propagator implements ChangeRetention.ChangeConsumer {
  private static final Duration SWEEP_INTERVAL = Duration.ofMillis(500);

  /// How many replicas of each node, and how many followed partitions, one sweep checks. Events
  /// start all regular work, so the sweep only has to catch what changes without an event.
  private static final int SWEEP_SIZE = 500;

  private static final Duration ACTIVATION_RETRY_DELAY = Duration.ofMillis(20);

  /// The probe that fires when a batch is rejected because it starts at the wrong position.
  public static final String REJECTED = "index.batch-refused";

  /// The progress of a global index relative to the locally led partitions of its table.
  ///
  /// @param index the index ID
  /// @param table the table ID
  /// @param backfillProgress backfill progress over these partitions, from 0 to 1
  /// @param backlog the approximate number of unapplied changes on the partition with the most lag
  public record IndexProgress(long index, long table, double backfillProgress, long backlog) {}

  /// An index and a table partition that it follows.
  ///
  /// @param index the index ID
  /// @param base the table partition's group
  record Pair(long index, long base) {}

  /// A table replica and the followers of its indexes.
  private record Source(StorageReplica replica, List<IndexFollower> followers) {}

  /// Notified when an index reflects every change up to a slot of a table partition.
  @FunctionalInterface
  interface ProgressListener {
    void reached(Pair pair, long slot);
  }

  private final Environment environment;
  private final Pace backfillPace;
  private final LocalNodes localNodes;
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final BackPressure backPressure;
  private final IndexOptions options;
  private final IndexDelays delays;
  private final Telemetry telemetry;
  private final LatencyHistogram lag;
  private final Counter records;
  private final Counter filled;

  /// The followed partitions, by group. Changed only by the loop.
  private final NavigableMap<Long, Source> sources = new ConcurrentSkipListMap<>();

  /// Leaders that cannot serve yet, by group. The next sweep polls them again.
  private final Map<Long, StorageReplica> deferred = new TreeMap<>();

  /// The last group in `sources` that was swept.
  private long sweptSource;

  /// The replicas that remain to be swept, for each local node.
  private final List<Iterator<StorageReplica>> unswept = new ArrayList<>();

  /// Replicas that may have changes to propagate, in order of arrival.
  private final Queue<StorageReplica> pending = new ConcurrentLinkedQueue<>();

  private volatile ProgressListener progressListener = (_, _) -> {};
  private final BackgroundTask propagation;
  private final BackgroundTask sweeper;

  private volatile boolean isSweepDue = true;

  /// The index and partition of the latest step that failed, or null if none has.
  private volatile @Nullable Pair lastFailed;

  public Propagator(
      Environment environment,
      BackgroundScheduler scheduler,
      LocalNodes localNodes,
      RequestRouter router,
      Catalogue catalogue,
      IndexOptions options,
      IndexDelays delays,
      Telemetry telemetry) {
    this.delays = delays;
    this.environment = environment;
    this.backfillPace = scheduler.pace(Work.INDEX_BACKFILL);
    this.localNodes = localNodes;
    this.router = router;
    this.catalogue = catalogue;
    this.backPressure = new BackPressure(catalogue);
    this.options = options;
    this.propagation = BackgroundTask.onDemand("index-propagator", this::propagate);
    this.sweeper = BackgroundTask.every("index-poller", SWEEP_INTERVAL, this::requestSweep);
    this.telemetry = telemetry;
    this.lag =
        telemetry.latency(
            "index.lag", "Time from the commit of a change until an index has applied it.");
    this.records = telemetry.counter("index.changes", "Changes applied to global indexes.");
    this.filled = telemetry.counter("index.filled", "Index entries written by backfill.");
    telemetry.gauge(
        "index.backlog",
        "Approximate number of unapplied changes of the index with the most lag.",
        this::backlog);
    telemetry.gauge(
        "index.filled.share",
        "Backfill progress of the least complete index, from 0 to 1.",
        () -> followers().mapToDouble(IndexFollower::backfillProgress).min().orElse(1));
  }

  /// Returns the progress of every index that follows a locally led partition.
  public List<IndexProgress> progress() {
    SortedMap<Long, List<IndexFollower>> byIndex = new TreeMap<>();
    for (IndexFollower each : followers().toList()) {
      byIndex.computeIfAbsent(each.index().id(), _ -> new ArrayList<>()).add(each);
    }
    return byIndex.entrySet().stream()
        .map(each -> progress(each.getKey(), each.getValue()))
        .toList();
  }

  /// Returns the bytes that have been backfilled from the locally led partitions.
  public Stream<JobMeters.Reading> backfilled() {
    return followers()
        .filter(each -> each.base().serves() && each.base().state().hasItems())
        .map(each ->
            new JobMeters.Reading(
                BackfillJobs.meter(each.index().id()),
                (long) (each.backfillProgress() * each.base().state().items().bytes()),
                0,
                each.startedMillis()));
  }

  private static IndexProgress progress(long index, List<IndexFollower> all) {
    return new IndexProgress(
        index,
        all.getFirst().base().partition().table(),
        all.stream().mapToDouble(IndexFollower::backfillProgress).average().orElse(1),
        all.stream().mapToLong(IndexFollower::backlog).max().orElse(0));
  }

  public void start(TaskRunner runner) {
    localNodes.forEach(node -> node.addChangeListener(this::onRecords));
    runner.start(propagation);
    runner.start(sweeper);
  }

  @Override
  public @Nullable ChangePosition consumedUpTo(StorageReplica partition, PartitionSchema schema) {
    ChangePosition min = ChangePosition.END;
    for (GlobalIndex index : schema.globalIndexes()) {
      IndexFollower follower = follower(new Pair(index.id(), partition.group()));
      ChangePosition done = follower == null ? null : follower.done();
      if (done == null) {
        return null;
      }
      min = min.min(done);
    }
    return min;
  }

  /// Returns an index's current partitioning, or `known` if the catalogue does not have the index.
  Partitioning partitioning(GlobalIndex index, Partitioning known) {
    Partitioning current = catalogue.partitioning(index.id());
    return current == null ? known : current;
  }

  /// Whether every index has applied all changes of a split parent and moved on to its children.
  /// Deleted indexes are ignored.
  public boolean isDoneWith(StorageReplica ended) {
    // A member can become responsible for a split parent without any event.
    onRecords(ended);
    for (GlobalIndex index : indexes(ended)) {
      IndexFollower follower = follower(new Pair(index.id(), ended.group()));
      if (follower == null || !follower.isAtEnd()) {
        return false;
      }
    }
    return true;
  }

  /// Whether an index has every change up to a slot of a locally led partition. If not, its
  /// propagation is scheduled.
  public boolean hasDelivered(StorageReplica partition, long index, long slot) {
    boolean hasAll = caughtUpSlot(new Pair(index, partition.group())) >= slot;
    if (!hasAll) {
      schedule(partition);
    }
    return hasAll;
  }

  /// Returns the table slot up to which an index is known to have every change.
  long caughtUpSlot(Pair pair) {
    IndexFollower follower = follower(pair);
    return follower == null ? -1 : follower.caughtUpSlot();
  }

  /// Reports that a read is waiting for the pair's changes.
  void hurry(Pair pair) {
    IndexFollower follower = follower(pair);
    if (follower != null) {
      follower.hurry();
    }
  }

  private @Nullable IndexFollower follower(Pair pair) {
    Source source = sources.get(pair.base);
    for (IndexFollower follower : source == null ? List.<IndexFollower>of() : source.followers) {
      if (follower.index().id() == pair.index) {
        return follower;
      }
    }
    return null;
  }

  private Stream<IndexFollower> followers() {
    return sources.values().stream().flatMap(source -> source.followers.stream());
  }

  void onProgress(ProgressListener listener) {
    progressListener = listener;
  }

  /// Called after each step of a follower.
  void onStep(IndexFollower follower) {
    Pair pair = new Pair(follower.index().id(), follower.base().group());
    if (follower.failure() != null) {
      lastFailed = pair;
    }
    progressListener.reached(pair, follower.caughtUpSlot());
    if (follower.shouldActivate()) {
      schedule(follower.base());
    }
  }

  Environment environment() {
    return environment;
  }

  Pace backfillPace() {
    return backfillPace;
  }

  IndexOptions options() {
    return options;
  }

  /// Schedules a poll if the replica has followers with work to do, or needs different followers.
  private void onRecords(StorageReplica replica) {
    List<GlobalIndex> indexes = indexes(replica);
    Source source = sources.get(replica.group());
    if (source == null || source.replica != replica) {
      if (!indexes.isEmpty() && (replica.lineage().deliversChanges() || isElected(replica))) {
        schedule(replica);
      }
    } else if (!follows(source, indexes) || source.followers.stream().anyMatch(Propagator::isDue)) {
      schedule(replica);
    }
  }

  /// Returns the indexes that follow a partition. The schema of a split parent no longer changes,
  /// so it may list indexes that have been deleted.
  private List<GlobalIndex> indexes(StorageReplica replica) {
    List<GlobalIndex> listed = replica.schema().globalIndexes();
    return replica.state().isSplit()
        ? listed.stream().filter(index -> catalogue.partitioning(index.id()) != null).toList()
        : listed;
  }

  private static boolean isDue(IndexFollower follower) {
    return follower.hasWork() || follower.shouldActivate();
  }

  private static boolean follows(Source source, List<GlobalIndex> indexes) {
    boolean isSame = source.followers.size() == indexes.size();
    for (int i = 0; isSame && i < indexes.size(); i++) {
      isSame = source.followers.get(i).index().id() == indexes.get(i).id();
    }
    return isSame;
  }

  /// Whether the replica is the leader, although it may be waiting for its barrier or its lease.
  private static boolean isElected(StorageReplica replica) {
    return replica.participant().lease() != null;
  }

  /// Schedules a poll of the partition. Thread-safe.
  void schedule(StorageReplica replica) {
    pending.add(replica);
    propagation.wake();
  }

  void send(Request.ApplyIndexBatch batch, Consumer<WriteOutcome> done) {
    router.change(batch, done);
  }

  /// Returns how much longer the changes must be kept from their index, which may be negative.
  Duration remainingLag(List<ChangeRecord> changes) {
    Duration wanted = delays.lag();
    if (wanted.isZero() || changes.isEmpty()) {
      return Duration.ZERO;
    }
    long age = environment.clock().wallMicros() - changes.getLast().commitMicros();
    return wanted.minus(Math.max(0, age), ChronoUnit.MICROS);
  }

  void readPosition(Request.Read position, Consumer<ReadOutcome> done) {
    router.read(position, done);
  }

  void onPropagated(IndexBatch batch, List<ChangeRecord> changes) {
    records.add(changes.size());
    if (!batch.to().filled().equals(batch.from().filled())) {
      filled.add(batch.changes().size());
    }
    long now = environment.clock().wallMicros();
    for (ChangeRecord change : changes) {
      lag.record(Math.max(0, now - change.commitMicros()) * 1_000);
    }
  }

  void onRejected() {
    telemetry.probes().hit(REJECTED);
  }

  private double backlog() {
    return followers().mapToLong(IndexFollower::backlog).max().orElse(0);
  }

  private void requestSweep() {
    isSweepDue = true;
    propagation.wake();
    reportFailure();
  }

  /// Reports a follower that is still failing, unless its replica is no longer the leader.
  private void reportFailure() {
    Pair pair = lastFailed;
    IndexFollower follower = pair == null ? null : follower(pair);
    IOException failure = follower == null ? null : follower.failure();
    if (follower != null && failure != null && delivers(follower.base())) {
      sweeper.deferred("cannot update index " + follower.index().name(), failure);
    }
  }

  private void propagate() {
    if (isSweepDue) {
      isSweepDue = false;
      sweep();
    }
    Set<StorageReplica> replicas = new LinkedHashSet<>();
    for (StorageReplica next = pending.poll(); next != null; next = pending.poll()) {
      replicas.add(next);
    }
    replicas.forEach(this::poll);
  }

  /// Checks the deferred leaders, and the next part of the followed partitions and local replicas.
  private void sweep() {
    List<StorageReplica> leaders = List.copyOf(deferred.values());
    deferred.clear();
    leaders.forEach(this::poll);
    List<Source> part =
        sources.tailMap(sweptSource, false).values().stream().limit(SWEEP_SIZE).toList();
    sweptSource = part.size() < SWEEP_SIZE ? 0 : part.getLast().replica.group();
    for (Source source : part) {
      if (!delivers(source.replica) || !follows(source, indexes(source.replica))) {
        poll(source.replica);
      }
    }
    if (unswept.stream().noneMatch(Iterator::hasNext)) {
      unswept.clear();
      localNodes.forEach(node -> unswept.add(node.needingMaintenance().iterator()));
    }
    for (Iterator<StorageReplica> replicas : unswept) {
      for (int left = SWEEP_SIZE; left > 0 && replicas.hasNext(); left--) {
        onRecords(replicas.next());
      }
    }
  }

  private boolean isOpen(StorageReplica replica) {
    for (StorageNode node : localNodes) {
      if (node.replica(replica.group()) == replica) {
        return true;
      }
    }
    return false;
  }

  private boolean delivers(StorageReplica replica) {
    return replica.lineage().deliversChanges() && isOpen(replica);
  }

  /// Activates a backfilled index in the catalogue, retrying in the background.
  private void activate(IndexFollower follower) {
    follower.setActivated(true);
    IndexActivator activator = new IndexActivator(catalogue, router, delays);
    environment
        .tasks()
        .fork(
            "index-filled-" + follower.index().id(),
            () -> {
              try {
                while (!propagation.isStopped() && isCurrent(follower)) {
                  if (activator.activate(follower)) {
                    return;
                  }
                  environment.tasks().pause(ACTIVATION_RETRY_DELAY);
                }
                // The replica may regain leadership before this follower is removed, so allow
                // another attempt.
                follower.setActivated(false);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private static boolean isCurrent(IndexFollower follower) {
    StorageReplica base = follower.base();
    return base.serves() && base.schema().globalIndexes().contains(follower.index());
  }

  private void poll(StorageReplica replica) {
    if (!replica.lineage().deliversChanges() && isElected(replica) && isOpen(replica)) {
      deferred.put(replica.group(), replica);
    }
    Source source = follow(replica);
    if (source == null) {
      return;
    }
    List<GlobalIndex> lagging = new ArrayList<>(0);
    for (IndexFollower follower : source.followers) {
      follower.advance();
      if (follower.shouldActivate()) {
        activate(follower);
      }
      if (follower.backlog() > options.backlogMax()) {
        lagging.add(follower.index());
      }
    }
    source.replica.setOverloadError(
        lagging.isEmpty() ? null : backPressure.rejection(replica.partition().table(), lagging));
  }

  /// Creates and removes the followers of the replica's group as needed. Another local replica
  /// keeps the group for as long as it delivers the changes.
  ///
  /// @return null if the group has no followers in this process
  private @Nullable Source follow(StorageReplica candidate) {
    Source known = sources.get(candidate.group());
    if (known != null && !delivers(known.replica)) {
      remove(known);
      known = null;
    }
    if (known == null && !delivers(candidate)) {
      return null;
    }
    Source source = known == null ? new Source(candidate, List.of()) : known;
    List<GlobalIndex> indexes = indexes(source.replica);
    if (indexes.isEmpty()) {
      remove(source);
      return null;
    }
    if (!follows(source, indexes)) {
      List<IndexFollower> followers = new ArrayList<>();
      for (GlobalIndex index : indexes) {
        IndexFollower kept = follower(new Pair(index.id(), candidate.group()));
        followers.add(kept == null ? new IndexFollower(this, index, source.replica) : kept);
      }
      source = new Source(source.replica, List.copyOf(followers));
      sources.put(candidate.group(), source);
    }
    return source;
  }

  private void remove(Source source) {
    sources.remove(source.replica.group());
    source.replica.setOverloadError(null);
  }
}
