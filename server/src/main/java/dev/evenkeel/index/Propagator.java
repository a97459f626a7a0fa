package dev.evenkeel.index;

import dev.evenkeel.catalogue.Catalogue;
import dev.evenkeel.environment.Environment;
import dev.evenkeel.environment.Routine;
import dev.evenkeel.message.ChangePosition;
import dev.evenkeel.message.ChangeRecord;
import dev.evenkeel.message.IndexBatch;
import dev.evenkeel.message.ReadOutcome;
import dev.evenkeel.message.Request;
import dev.evenkeel.message.WriteOutcome;
import dev.evenkeel.model.GlobalIndex;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.PartitionSchema;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.router.RequestRouter;
import dev.evenkeel.storagenode.ChangeRetention;
import dev.evenkeel.storagenode.StorageNode;
import dev.evenkeel.telemetry.Counter;
import dev.evenkeel.telemetry.LatencyHistogram;
import dev.evenkeel.telemetry.Telemetry;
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
public final class Propagator implements AutoCloseable, ChangeRetention.Need {
  /// Interval at which all partitions are polled even without a wake-up.
  private static final Duration LOOK = Duration.ofMillis(500);

  private static final Duration ANNOUNCE_AGAIN = Duration.ofMillis(20);

  /// The probe that fires when a batch is rejected because it starts at the wrong position.
  public static final String REFUSED = "index.batch-refused";

  /// The progress of a global index relative to the locally led partitions of its table.
  ///
  /// @param index the index ID
  /// @param table the table ID
  /// @param filled backfill progress over these partitions, from 0 to 1
  /// @param backlog the approximate number of unapplied changes on the partition with the most lag
  public record Following(long index, long table, double filled, long backlog) {}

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
  interface LevelListener {
    void reached(Pair pair, long slot);
  }

  private final Environment environment;
  private final List<StorageNode> here;
  private final RequestRouter router;
  private final Catalogue catalogue;
  private final Announcement announcement;
  private final BackPressure backPressure;
  private final IndexOptions options;
  private final Telemetry telemetry;
  private final LatencyHistogram lag;
  private final Counter records;
  private final Counter filled;

  private final Map<Pair, IndexFollower> followers = new ConcurrentSkipListMap<>();

  /// Partitions that may have changes to propagate, by group.
  private final Map<Long, StorageReplica> pending = new ConcurrentSkipListMap<>();

  private volatile LevelListener levels = (_, _) -> {};
  private final Routine propagation;
  private final Routine lookingAtAll;

  /// Whether a poll of all partitions is due.
  private volatile boolean allDue = true;

  public Propagator(
      Environment environment,
      List<StorageNode> here,
      RequestRouter router,
      Catalogue catalogue,
      IndexOptions options,
      Telemetry telemetry) {
    this.environment = environment;
    this.here = here;
    this.router = router;
    this.catalogue = catalogue;
    this.announcement = new Announcement(catalogue, router);
    this.backPressure = new BackPressure(catalogue);
    this.options = options;
    this.propagation = Routine.onCall(environment.tasks(), "index-propagator", this::propagate);
    this.lookingAtAll = new Routine(environment.tasks(), "index-look", LOOK, this::lookAtAll);
    this.telemetry = telemetry;
    this.lag =
        telemetry.latency("index.lag", "Time from the commit of a change until an index has applied it.");
    this.records = telemetry.counter("index.changes", "Changes applied to global indexes.");
    this.filled = telemetry.counter("index.filled", "Index entries written by backfill.");
    telemetry.gauge(
        "index.backlog", "Approximate number of unapplied changes of the index with the most lag.", this::backlog);
    telemetry.gauge(
        "index.filled.share",
        "Backfill progress of the least complete index, from 0 to 1.",
        () -> followers.values().stream().mapToDouble(IndexFollower::filled).min().orElse(1));
  }

  /// Returns the progress of every index that follows a locally led partition.
  public List<Following> following() {
    SortedMap<Long, List<IndexFollower>> byIndex = new TreeMap<>();
    for (IndexFollower each : followers.values()) {
      byIndex.computeIfAbsent(each.index().id(), _ -> new ArrayList<>()).add(each);
    }
    return byIndex.entrySet().stream()
        .map(each -> following(each.getKey(), each.getValue()))
        .toList();
  }

  private static Following following(long index, List<IndexFollower> all) {
    return new Following(
        index,
        all.getFirst().base().partition().table(),
        all.stream().mapToDouble(IndexFollower::filled).average().orElse(1),
        all.stream().mapToLong(IndexFollower::backlog).max().orElse(0));
  }

  public void start() {
    here.forEach(node -> node.onRecords(this::recorded));
    propagation.start();
    lookingAtAll.start();
  }

  @Override
  public void close() {
    lookingAtAll.close();
    propagation.close();
  }

  @Override
  public @Nullable ChangePosition done(StorageReplica partition, PartitionSchema schema) {
    ChangePosition least = ChangePosition.END;
    for (GlobalIndex index : schema.globalIndexes()) {
      for (long into : partitioning(index).groups()) {
        IndexFollower follower = followers.get(new Pair(into, partition.group()));
        ChangePosition done =
            follower == null || follower.base() != partition ? null : follower.done();
        if (done == null) {
          return null;
        }
        least = done.compareTo(least) < 0 ? done : least;
      }
    }
    return least;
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
      for (long into : known == null ? List.<Long>of() : known.groups()) {
        IndexFollower follower = followers.get(new Pair(into, ended.group()));
        if (follower == null || follower.base() != ended || !follower.isAtEnd()) {
          return false;
        }
      }
    }
    return true;
  }

  /// Returns the table slot up to which an index partition is known to have every change.
  long level(Pair pair) {
    IndexFollower follower = followers.get(pair);
    return follower == null ? -1 : follower.level();
  }

  void onLevel(LevelListener listener) {
    levels = listener;
  }

  void reached(long index, long base, long slot) {
    levels.reached(new Pair(index, base), slot);
  }

  Environment environment() {
    return environment;
  }

  IndexOptions options() {
    return options;
  }

  /// Schedules a poll after new change records, unless all followers are busy. A busy follower
  /// polls again when it finishes.
  private void recorded(StorageReplica replica) {
    for (GlobalIndex index : replica.schema().globalIndexes()) {
      for (long into : partitioning(index).groups()) {
        IndexFollower follower = followers.get(new Pair(into, replica.group()));
        if (follower == null || follower.base() != replica || !follower.isBusy()) {
          if (replica.lineage().tellsChanges()) {
            look(replica);
          }
          return;
        }
      }
    }
  }

  /// Schedules a poll of the partition. Thread-safe.
  void look(StorageReplica replica) {
    pending.put(replica.group(), replica);
    propagation.wake();
  }

  /// Schedules a poll of the partition for no earlier than `at`, on the monotonic clock.
  void lookAt(StorageReplica replica, long at) {
    long left = at - environment.clock().monotonicNanos();
    if (left <= 0) {
      look(replica);
    } else {
      environment.tasks().after(Duration.ofNanos(left), () -> look(replica));
    }
  }

  void send(Request.Follow batch, Consumer<WriteOutcome> done) {
    router.change(batch, done);
  }

  void ask(Request.Read position, Consumer<ReadOutcome> done) {
    router.read(position, done);
  }

  /// Called when an index partition has reported its position.
  void arrived(IndexFollower follower) {
    if (follower.isToBeAnnounced()) {
      announce(follower);
    }
  }

  void propagated(IndexBatch batch, List<ChangeRecord> changes) {
    records.add(changes.size());
    if (!batch.to().filled().equals(batch.from().filled())) {
      filled.add(batch.changes().size());
    }
    long now = environment.clock().wallMicros();
    for (ChangeRecord change : changes) {
      lag.record(Math.max(0, now - change.commitMicros()) * 1_000);
    }
  }

  void refused() {
    telemetry.probes().hit(REFUSED);
  }

  private double backlog() {
    return followers.values().stream().mapToLong(IndexFollower::backlog).max().orElse(0);
  }

  private void lookAtAll() {
    allDue = true;
    propagation.wake();
  }

  private void propagate() {
    if (allDue) {
      allDue = false;
      tend();
    }
    lookAtPending();
  }

  /// Removes obsolete followers, retries activations and queues every locally led partition that
  /// has indexes.
  private void tend() {
    followers.values().removeIf(this::isOver);
    followers.values().stream().filter(IndexFollower::isToBeAnnounced).forEach(this::announce);
    for (StorageNode node : here) {
      for (StorageReplica replica : node.tended()) {
        if (!replica.schema().globalIndexes().isEmpty() && replica.lineage().tellsChanges()) {
          pending.put(replica.group(), replica);
        }
      }
    }
  }

  private boolean isOver(IndexFollower follower) {
    StorageReplica base = follower.base();
    boolean over =
        !base.lineage().tellsChanges()
            || !base.schema().globalIndexes().contains(follower.index())
            || !partitioning(follower.index()).has(follower.into().group());
    if (over) {
      base.overload(null);
    }
    return over;
  }

  /// Activates a backfilled index in the catalogue, retrying in the background.
  private void announce(IndexFollower follower) {
    follower.announced(true);
    environment
        .tasks()
        .fork(
            "index-filled-" + follower.into().group(),
            () -> {
              try {
                while (!propagation.isClosed() && follower.base().serves()) {
                  if (announcement.make(follower)) {
                    return;
                  }
                  environment.tasks().pause(ANNOUNCE_AGAIN);
                }
                // The replica may regain leadership before this follower is removed, so allow
                // another attempt.
                follower.announced(false);
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
  }

  private void lookAtPending() {
    for (long group : List.copyOf(pending.keySet())) {
      StorageReplica replica = pending.remove(group);
      if (replica != null) {
        lookAt(replica);
      }
    }
  }

  private void lookAt(StorageReplica replica) {
    List<GlobalIndex> indexes = replica.schema().globalIndexes();
    List<GlobalIndex> behind = new ArrayList<>();
    for (GlobalIndex index : indexes) {
      long backlog = 0;
      for (Partition into : partitioning(index).all()) {
        IndexFollower follower = follower(index, into, replica);
        follower.advance();
        backlog = Math.max(backlog, follower.backlog());
      }
      if (backlog > options.backlogMax()) {
        behind.add(index);
      }
    }
    replica.overload(
        behind.isEmpty() ? null : backPressure.refusal(replica.partition().table(), behind));
  }

  private IndexFollower follower(GlobalIndex index, Partition into, StorageReplica base) {
    Pair pair = new Pair(into.group(), base.group());
    IndexFollower known = followers.get(pair);
    if (known != null && known.base() == base) {
      return known;
    }
    IndexFollower follower = new IndexFollower(this, index, into, base);
    followers.put(pair, follower);
    return follower;
  }
}
