package dev.evenkeel.control.trigger;

import dev.evenkeel.cluster.catalogue.TableSelection;
import dev.evenkeel.cluster.catalogue.TriggerStore;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.StreamSettings;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.monitoring.Symptom;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.StreamConsumer;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Metric;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.service.stream.LocalStream;
import dev.evenkeel.service.stream.TableStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The triggers of a region, as one process runs and reports them. Thread-safe.
public final class Triggers implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(10);
  private static final Backoff POLLS = Backoff.ofMillis(5, 200);

  /// The time after which every process knows of a change, and a request that made it has ended.
  static final Duration SETTLED = Duration.ofSeconds(3);

  private static final int SYMPTOMS_MAX = 20;

  /// A page with its JSON, while it is being read.
  private static final int PAGE_HEAP_BYTES = 4 * LocalStream.PAGE_BYTES_MAX;

  private static final int READS_MAX = 64;

  private final TriggerContext context;
  private final TriggerStore store;
  private final Destinations destinations;
  private final BackgroundTask delivery = BackgroundTask.onDemand("triggers", this::updateRunners);
  private final BackgroundTask upkeep = BackgroundTask.onDemand("trigger-upkeep", this::maintain);
  private final AtomicBoolean isStarted = new AtomicBoolean();

  /// By UUID. Changed only by the delivery task.
  private final Map<String, TriggerRunner> runners = new ConcurrentSkipListMap<>();

  /// The permits for calls, by function. Accessed only by the delivery task.
  private final Map<String, Semaphore> calls = new HashMap<>();

  private final Semaphore reads;

  /// Set when alarms are evaluated here, so that other processes do not read every checkpoint.
  private final AtomicBoolean isStatusWanted = new AtomicBoolean();

  private volatile List<TriggerStatus> statuses = List.of();
  private long statusMillis = Long.MIN_VALUE / 2;

  public Triggers(TriggerContext context) {
    this.context = context;
    long pages = context.environment().memory().heap().triggers().capacity() / PAGE_HEAP_BYTES;
    this.reads = new Semaphore(Math.clamp(pages, 2, READS_MAX), true);
    this.store = new TriggerStore(context.system());
    this.destinations = new Destinations(this, context);
  }

  public Destinations destinations() {
    return destinations;
  }

  public TriggerContext context() {
    return context;
  }

  public TriggerStore store() {
    return store;
  }

  /// Starts the tasks as soon as the cluster has had a trigger.
  ///
  /// @param transitionTime how long each transitional status of a Kinesis destination must last
  public void start(TaskRunner runner, Supplier<Duration> transitionTime) {
    TableSelection table =
        context
            .region()
            .catalogue()
            .select(each ->
                each.isInternal() && each.name().equals(InternalTable.TRIGGERS.tableName()));
    Runnable startIfUsed =
        () -> {
          if (!table.isEmpty() && isStarted.compareAndSet(false, true)) {
            startTasks(runner);
            destinations.start(runner, transitionTime);
          }
        };
    context.telemetry().collect("triggers", this::metrics);
    table.onChange(startIfUsed);
    startIfUsed.run();
  }

  private void startTasks(TaskRunner runner) {
    context
        .region()
        .catalogue()
        .onItemChange(key -> key.startsWith(TriggerStore.PREFIX), this::wake);
    for (StorageNode node : context.region().localNodes()) {
      node.addChangeListener(this::onChanges);
    }
    runner.start(delivery);
    runner.start(upkeep);
  }

  private void onChanges(StorageReplica replica) {
    if (replica.serves()) {
      runners.values().forEach(runner -> runner.onChanges(replica.group()));
    }
  }

  /// Makes this process notice a change of the triggers now. Does not block.
  public void wake() {
    delivery.wake();
    upkeep.wake();
    destinations.wake();
  }

  /// Returns a check of whether the functions have received all writes up to now. It needs a single
  /// process, and leaves out triggers with a batching window. Blocks.
  public BooleanSupplier watchDelivery() {
    List<String> awaited =
        store.all().stream()
            .filter(each -> each.isActive() && !each.isDestination())
            .filter(each -> each.delivery().windowSeconds() == 0)
            .map(Trigger::uuid)
            .toList();
    runners.values().forEach(TriggerRunner::wakeWorkers);
    return () ->
        awaited.stream().map(runners::get).allMatch(runner -> runner != null && runner.isIdle());
  }

  /// Must be called before a trigger is stored or enabled. Blocks.
  public void prepare() {
    context.tables().create(InternalTable.TRIGGERS, 1);
  }

  /// Adds a trigger from the archive of another cluster, in the disabled state. Blocks.
  ///
  /// @param streamArn the stream of the restored table
  public void restore(Trigger source, String streamArn) {
    prepare();
    // The table may have been restored before, with checkpoints for another stream.
    Trigger trigger = Objects.requireNonNullElse(store.find(source.uuid()), source);
    String reason =
        trigger.state() == Trigger.State.ENABLED
            ? "The cluster was restored from an archive"
            : trigger.reason();
    store.put(trigger.rewound(streamArn).with(Trigger.State.DISABLED, reason, context.nowMillis()));
    wake();
  }

  /// Stores a trigger's first checkpoints, and returns the trigger. Blocks.
  ///
  /// @return null if the trigger has been removed
  /// @throws ApiException if that fails for some seconds; the system leader then continues
  public @Nullable Trigger begin(Trigger trigger) throws InterruptedException {
    long deadline = context.monotonicMillis() + BEGIN_TIMEOUT.toMillis();
    for (int failures = 0; ; failures++) {
      try {
        return beginOnce(trigger);
      } catch (IOException | ApiException e) {
        if (context.monotonicMillis() > deadline) {
          throw ApiException.internal("The mapping exists, but has not started: " + e.getMessage());
        }
        context.tasks().pause(POLLS.delay(failures));
      }
    }
  }

  private @Nullable Trigger beginOnce(Trigger trigger) throws IOException, InterruptedException {
    Trigger.Positions positions = trigger.positions();
    StreamConsumer<LocalStream.Change> consumer =
        new StreamConsumer<>(
            new LocalStream(
                context.streams(),
                trigger.streamArn(),
                context.environment().clock(),
                LocalStream.Selection.ALL),
            new CheckpointTable(context, trigger),
            _ -> {},
            context::nowMillis);
    if (trigger.startsAtLatest() && positions.generation() == 0) {
      consumer.beginAtLatest();
    } else {
      consumer.beginAtOldest(trigger.state() != Trigger.State.ENABLED);
    }
    return store.change(trigger.uuid(), it -> it.positions().equals(positions) ? it.begun() : it);
  }

  /// Reads a trigger's progress. Blocks.
  public TriggerStatus status(Trigger trigger) {
    try {
      List<ShardState> shards =
          trigger.positions().haveBegun() ? new CheckpointTable(context, trigger).all() : List.of();
      boolean hasStream = context.streams().findRetained(trigger.streamArn()) != null;
      return TriggerStatus.of(
          trigger,
          shards,
          hasStream,
          claim -> context.hosts().isLive(claim.node(), claim.run()),
          context.nowMillis());
    } catch (IOException e) {
      throw ApiException.internal(String.valueOf(e.getMessage()));
    }
  }

  private void updateRunners() {
    List<Trigger> all = store.all();
    List<Trigger> wanted = all.stream().filter(Trigger::isActive).toList();
    runners.values().removeIf(TriggerRunner::hasEnded);
    Set<Trigger> current = new HashSet<>(wanted);
    for (TriggerRunner runner : runners.values()) {
      if (!current.contains(runner.trigger)) {
        runner.stop();
      }
      @Nullable Exception failure = runner.takeFailure();
      if (failure != null) {
        delivery.deferred("trigger " + runner.trigger.uuid() + " cannot continue", failure);
      }
    }
    Set<String> functions = new HashSet<>();
    runners.values().forEach(runner -> functions.add(runner.trigger.function()));
    calls.keySet().retainAll(functions);
    // A changed trigger starts again once the calls of its previous version have ended.
    wanted.stream().filter(each -> !runners.containsKey(each.uuid())).forEach(this::startRunner);
    if (delivery.isStopped()) {
      runners.values().forEach(TriggerRunner::stop);
    } else if (!all.isEmpty() || !runners.isEmpty()) {
      delivery.wakeAfter(POLL_INTERVAL);
    }
  }

  private void startRunner(Trigger trigger) {
    Semaphore permits =
        calls.computeIfAbsent(
            trigger.function(), _ -> new Semaphore(context.options().concurrency(), true));
    TriggerRunner runner = new TriggerRunner(context, trigger, permits, reads);
    runners.put(trigger.uuid(), runner);
    context
        .tasks()
        .fork(
            "trigger",
            () -> {
              runner.run();
              delivery.wake();
            });
  }

  private void maintain() throws InterruptedException {
    List<Trigger> all = store.all();
    if (all.isEmpty()) {
      statuses = List.of();
      return;
    }
    upkeep.wakeAfter(POLL_INTERVAL);
    for (Trigger trigger : context.region().isSystemLeader() ? all : List.<Trigger>of()) {
      try {
        finishChange(trigger);
      } catch (IOException | ApiException e) {
        upkeep.deferred("cannot finish a change of trigger " + trigger.uuid(), e);
      }
    }
    long now = context.monotonicMillis();
    if (now - statusMillis >= STATUS_INTERVAL.toMillis() && isStatusWanted.getAndSet(false)) {
      statusMillis = now;
      statuses = all.stream().map(this::status).toList();
    }
  }

  /// Completes a deletion, a start whose request has failed, or the change to a new stream.
  private void finishChange(Trigger trigger) throws IOException, InterruptedException {
    if (!context.region().peers().trustedTime().hasLasted(trigger.modifiedMillis(), SETTLED)) {
      return;
    }
    if (trigger.state() == Trigger.State.DELETING) {
      if (!status(trigger).isRunning() && new CheckpointTable(context, trigger).clear()) {
        store.remove(trigger.uuid());
      }
    } else if (!trigger.positions().haveBegun()
        && (trigger.state() == Trigger.State.ENABLED || trigger.positions().generation() == 0)) {
      var _ = beginOnce(trigger);
      wake();
    } else if (trigger.isActive() && !trigger.isDestination()) {
      followReplacedStream(trigger);
    }
  }

  /// A fork replaces each stream. The trigger first delivers the rest of the old one.
  private void followReplacedStream(Trigger trigger) throws IOException {
    @Nullable Table table = context.region().catalogue().find(trigger.table());
    @Nullable StreamSettings successor =
        table == null ? null : table.derivedState().streams().successor(label(trigger));
    if (table != null && successor != null && isDrained(trigger)) {
      String arn = TableStream.arn(table.arn(), successor.label());
      store.change(trigger.uuid(), it -> it.equals(trigger) ? it.rewound(arn) : it);
      wake();
    }
  }

  private static String label(Trigger trigger) {
    return trigger.streamArn().substring(trigger.streamArn().lastIndexOf('/') + 1);
  }

  /// Whether a trigger has delivered all of a stream that has ended. Blocks.
  boolean isDrained(Trigger trigger) throws IOException {
    @Nullable TableStream stream = context.streams().findRetained(trigger.streamArn());
    // The children of a split can have records before the catalogue lists them.
    if (stream == null || !stream.table().schema().partitioning().planned().isEmpty()) {
      return false;
    }
    CheckpointTable checkpoints = new CheckpointTable(context, trigger);
    for (long group : stream.groups()) {
      if (!(checkpoints.get(stream.shardId(group)) instanceof Position.Finished)) {
        return false;
      }
    }
    return true;
  }

  /// Returns the symptoms as of a few seconds ago. Does not block.
  public List<Symptom> symptoms() {
    isStatusWanted.set(true);
    return Stream.concat(
            statuses.stream().flatMap(status -> status.symptom(context.nowMillis()).stream()),
            destinations.symptoms().stream())
        .limit(SYMPTOMS_MAX)
        .toList();
  }

  private List<Metric> metrics() {
    Metric lag =
        new Metric(
            "evenkeel_trigger_lag_seconds",
            "Age of the oldest record that waits for the function in this process's shards.",
            Metric.Type.GAUGE);
    Metric failing =
        new Metric(
            "evenkeel_trigger_failing",
            "1 if the last attempt in one of this process's shards has failed, else 0.",
            Metric.Type.GAUGE);
    for (TriggerRunner runner : runners.values()) {
      Trigger trigger = runner.trigger;
      TriggerStatus own =
          TriggerStatus.of(trigger, runner.states(), true, _ -> true, context.nowMillis());
      String[] labels = {
        "trigger", trigger.uuid(), "table", trigger.table(), "function", trigger.function()
      };
      lag.add(own.lagMillis() / 1e3, labels);
      failing.add(own.isFailing() ? 1 : 0, labels);
    }
    return List.of(lag, failing);
  }

  /// Waits briefly for the last checkpoints, so that a planned stop repeats no record.
  @Override
  public void close() {
    delivery.stop();
    runners.values().forEach(TriggerRunner::stop);
    try {
      POLLS.await(
          context.tasks(),
          CLOSE_TIMEOUT,
          () -> runners.values().stream().allMatch(TriggerRunner::hasEnded));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
