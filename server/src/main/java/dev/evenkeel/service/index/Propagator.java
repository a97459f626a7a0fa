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
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.PartitionSchema;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Counter;
import dev.evenkeel.platform.telemetry.LatencyHistogram;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.ChangeRetention;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Propagates changes from locally led partitions to their global indexes. A single loop wakes when
/// change records are applied and sends each index its next batch. Idle partitions cost nothing.
public final class Propagator implements ChangeRetention.ChangeConsumer {
  /// Interval at which all partitions are polled even without a wake-up.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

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

  /// An index partition and a table partition that it follows.
  ///
  /// @param index the index partition's group
  /// @param base the table partition's group
  record Pair(long index, long base) implements Comparable<Pair> {
    private static final Comparator<Pair> ORDER =
        Comparator.comparingLong(Pair::index).thenComparingLong(Pair::base);

    @Override
    public int compareTo(Pair other) {
      return ORDER.compare(this, other);
    }
  }

  /// Notified when an index reflects every change up to a slot of a table partition.
  @FunctionalInterface
  interface ProgressListener {
    void reached(Pair pair, long slot);
  }

  private final Environment environment;
  private final LocalNodes localNodes;
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final IndexActivator activator;
  private final BackPressure backPressure;
  private final IndexOptions options;
  private final Telemetry telemetry;
  private final LatencyHistogram lag;
  private final Counter records;
  private final Counter filled;

  private final Map<Pair, IndexFollower> followers = new ConcurrentSkipListMap<>();

  /// Partitions that may have changes to propagate, by group.
  private final Map<Long, StorageReplica> pending = new ConcurrentSkipListMap<>();

  private volatile ProgressListener progressListener = (_, _) -> {};
  private final BackgroundTask propagation;
  private final BackgroundTask fullPoll;

  /// Whether a poll of all partitions is due.
  private volatile boolean allDue = true;

  public Propagator(
      Environment environment,
      LocalNodes localNodes,
      RequestRouter router,
      Catalogue catalogue,
      IndexOptions options,
      Telemetry telemetry) {
    this.environment = environment;
    this.localNodes = localNodes;
    this.router = router;
    this.catalogue = catalogue;
    this.activator = new IndexActivator(catalogue, router);
    this.backPressure = new BackPressure(catalogue);
    this.options = options;
    this.propagation = BackgroundTask.onDemand("index-propagator", this::propagate);
    this.fullPoll = BackgroundTask.every("index-poller", POLL_INTERVAL, this::requestFullPoll);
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
        () ->
            followers.values().stream()
                .mapToDouble(IndexFollower::backfillProgress)
                .min()
                .orElse(1));
  }

  /// Returns the progress of every index that follows a locally led partition.
  public List<IndexProgress> progress() {
    SortedMap<Long, List<IndexFollower>> byIndex = new TreeMap<>();
    for (IndexFollower each : followers.values()) {
      byIndex.computeIfAbsent(each.index().id(), _ -> new ArrayList<>()).add(each);
    }
    return byIndex.entrySet().stream()
        .map(each -> progress(each.getKey(), each.getValue()))
        .toList();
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
    runner.start(fullPoll);
  }

  @Override
  public @Nullable ChangePosition consumedUpTo(StorageReplica partition, PartitionSchema schema) {
    ChangePosition min = ChangePosition.END;
    for (GlobalIndex index : schema.globalIndexes()) {
      for (long indexGroup : partitioning(index).groups()) {
        IndexFollower follower = followers.get(new Pair(indexGroup, partition.group()));
        ChangePosition done =
            follower == null || follower.base() != partition ? null : follower.done();
        if (done == null) {
          return null;
        }
        min = done.compareTo(min) < 0 ? done : min;
      }
    }
    return min;
  }

  /// Returns an index's current partitioning. The table partition's schema has only the initial
  /// one.
  private Partitioning partitioning(GlobalIndex index) {
    Partitioning known = catalogue.partitioning(index.id());
    return known == null ? index.partitioning() : known;
  }

  /// Whether every index has applied all changes of a split parent and moved on to its children.
  /// Deleted indexes are ignored.
  public boolean isDoneWith(StorageReplica ended) {
    for (GlobalIndex index : ended.schema().globalIndexes()) {
      Partitioning known = catalogue.partitioning(index.id());
      for (long indexGroup : known == null ? List.<Long>of() : known.groups()) {
        IndexFollower follower = followers.get(new Pair(indexGroup, ended.group()));
        if (follower == null || follower.base() != ended || !follower.isAtEnd()) {
          return false;
        }
      }
    }
    return true;
  }

  /// Returns the table slot up to which an index partition is known to have every change.
  long caughtUpSlot(Pair pair) {
    IndexFollower follower = followers.get(pair);
    return follower == null ? -1 : follower.caughtUpSlot();
  }

  void onProgress(ProgressListener listener) {
    progressListener = listener;
  }

  void reached(long index, long base, long slot) {
    progressListener.reached(new Pair(index, base), slot);
  }

  Environment environment() {
    return environment;
  }

  IndexOptions options() {
    return options;
  }

  /// Schedules a poll after new change records, unless all followers are busy. A busy follower
  /// polls again when it finishes.
  private void onRecords(StorageReplica replica) {
    for (GlobalIndex index : replica.schema().globalIndexes()) {
      for (long indexGroup : partitioning(index).groups()) {
        IndexFollower follower = followers.get(new Pair(indexGroup, replica.group()));
        if (follower == null || follower.base() != replica || !follower.isBusy()) {
          if (replica.lineage().deliversChanges()) {
            schedule(replica);
          }
          return;
        }
      }
    }
  }

  /// Schedules a poll of the partition. Thread-safe.
  void schedule(StorageReplica replica) {
    pending.put(replica.group(), replica);
    propagation.wake();
  }

  /// Schedules a poll of the partition for no earlier than `at`, on the monotonic clock.
  void poll(StorageReplica replica, long at) {
    long remaining = at - environment.clock().monotonicNanos();
    if (remaining <= 0) {
      schedule(replica);
    } else {
      environment.tasks().after(Duration.ofNanos(remaining), () -> schedule(replica));
    }
  }

  void send(Request.ApplyIndexBatch batch, Consumer<WriteOutcome> done) {
    router.change(batch, done);
  }

  void readPosition(Request.Read position, Consumer<ReadOutcome> done) {
    router.read(position, done);
  }

  /// Called when an index partition has reported its position.
  void onPosition(IndexFollower follower) {
    if (follower.shouldActivate()) {
      activate(follower);
    }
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
    return followers.values().stream().mapToLong(IndexFollower::backlog).max().orElse(0);
  }

  private void requestFullPoll() {
    allDue = true;
    propagation.wake();
  }

  private void propagate() {
    if (allDue) {
      allDue = false;
      refreshFollowers();
    }
    pollPending();
  }

  /// Removes obsolete followers, retries activations and queues every locally led partition that
  /// has indexes.
  private void refreshFollowers() {
    followers.values().removeIf(this::isObsolete);
    followers.values().stream().filter(IndexFollower::shouldActivate).forEach(this::activate);
    for (StorageNode node : localNodes) {
      for (StorageReplica replica : node.needingMaintenance()) {
        if (!replica.schema().globalIndexes().isEmpty() && replica.lineage().deliversChanges()) {
          pending.put(replica.group(), replica);
        }
      }
    }
  }

  private boolean isObsolete(IndexFollower follower) {
    StorageReplica base = follower.base();
    boolean obsolete =
        !base.lineage().deliversChanges()
            || !base.schema().globalIndexes().contains(follower.index())
            || !partitioning(follower.index()).has(follower.indexPartition().group());
    if (obsolete) {
      base.setOverloadError(null);
    }
    return obsolete;
  }

  /// Activates a backfilled index in the catalogue, retrying in the background.
  private void activate(IndexFollower follower) {
    follower.setActivated(true);
    environment
        .tasks()
        .fork(
            "index-filled-" + follower.indexPartition().group(),
            () -> {
              try {
                while (!propagation.isStopped() && follower.base().serves()) {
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

  private void pollPending() {
    for (long group : List.copyOf(pending.keySet())) {
      StorageReplica replica = pending.remove(group);
      if (replica != null) {
        poll(replica);
      }
    }
  }

  private void poll(StorageReplica replica) {
    List<GlobalIndex> indexes = replica.schema().globalIndexes();
    List<GlobalIndex> lagging = new ArrayList<>();
    for (GlobalIndex index : indexes) {
      long backlog = 0;
      for (Partition indexPartition : partitioning(index).all()) {
        IndexFollower follower = follower(index, indexPartition, replica);
        follower.advance();
        backlog = Math.max(backlog, follower.backlog());
      }
      if (backlog > options.backlogMax()) {
        lagging.add(index);
      }
    }
    replica.setOverloadError(
        lagging.isEmpty() ? null : backPressure.rejection(replica.partition().table(), lagging));
  }

  private IndexFollower follower(GlobalIndex index, Partition indexPartition, StorageReplica base) {
    Pair pair = new Pair(indexPartition.group(), base.group());
    IndexFollower known = followers.get(pair);
    if (known != null && known.base() == base) {
      return known;
    }
    IndexFollower follower = new IndexFollower(this, index, indexPartition, base);
    followers.put(pair, follower);
    return follower;
  }
}
