package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.stream.LossHandler;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.data.stream.StreamConsumer;
import dev.evenkeel.frontend.api.stream.RecordJson;
import dev.evenkeel.platform.memory.FairPool;
import dev.evenkeel.service.stream.LocalStream;
import dev.evenkeel.service.stream.TableStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs one version of a trigger in this process: a [ShardWorker] for each readable shard that the
/// process owns. It has its own virtual thread, so that no trigger waits for another.
final class TriggerRunner implements Runnable {
  private static final System.Logger LOGGER = System.getLogger(TriggerRunner.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration MISSING_STREAM_INTERVAL = Duration.ofSeconds(2);

  /// An idle worker checks its shard after this many polls, although no write has woken it.
  private static final int POLLS_PER_WAKE = 20;

  final TriggerContext context;
  final Trigger trigger;
  final CheckpointTable checkpoints;
  final EventFilter filter;
  final RecordJson json;

  /// Limits the concurrent calls to the function, together with its other triggers.
  final Semaphore calls;

  /// Limits the pages that all triggers read at once, because their size is known only afterwards.
  final Semaphore reads;

  final FairPool.Account memory;

  private final LocalStream stream;
  private final Signal changes;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  /// By the group of the shard's partition.
  private final Map<Long, ShardWorker> workers = new ConcurrentSkipListMap<>();

  /// The partitions of the last listing, by shard ID. Accessed only by the runner's thread.
  private final Map<String, Owned> listed = new HashMap<>();

  private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
  private volatile boolean isStopped;

  /// @param group the shard's partition
  /// @param led the active partition whose leader owns the shard
  private record Owned(long group, long led) {}

  TriggerRunner(TriggerContext context, Trigger trigger, Semaphore calls, Semaphore reads) {
    this.reads = reads;
    this.context = context;
    this.trigger = trigger;
    this.calls = calls;
    this.checkpoints = new CheckpointTable(context, trigger);
    this.filter = EventFilter.of(trigger.delivery().filters());
    this.json = new RecordJson(context.streams(), context.arns());
    this.changes = new Signal(context.tasks());
    this.stream =
        new LocalStream(
            context.streams(), trigger.streamArn(), context.environment().clock(), this::select);
    this.memory = context.environment().memory().heap().triggers().open();
  }

  /// Selects the shards that this process owns and is not reading yet.
  private boolean select(TableStream current, long group) {
    long led = current.firstDescendant(group);
    if (workers.containsKey(group) || !leads(led)) {
      return false;
    }
    listed.put(current.shardId(group), new Owned(group, led));
    return true;
  }

  private boolean leads(long group) {
    return context.region().localNodes().leader(group) != null;
  }

  @Override
  public void run() {
    StreamConsumer<LocalStream.Change> consumer = consumer(this::onLostShard);
    try {
      for (long polls = 1; !isStopped || !workers.isEmpty(); polls++) {
        for (ShardWorker worker : workers.values()) {
          if (isStopped) {
            worker.stop();
          } else if (polls % POLLS_PER_WAKE == 0) {
            worker.wake();
          }
          worker.tick();
        }
        changes.await(
            isStopped || startWorkers(consumer) ? POLL_INTERVAL : MISSING_STREAM_INTERVAL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      memory.close();
      ended.complete(null);
    }
  }

  /// Returns false if the stream is missing, which the trigger's status reports.
  private boolean startWorkers(StreamConsumer<LocalStream.Change> consumer)
      throws InterruptedException {
    listed.clear();
    try {
      for (String shardId : consumer.readable()) {
        Owned owned = Objects.requireNonNull(listed.get(shardId));
        ShardWorker worker = new ShardWorker(this, shardId, () -> !isStopped && leads(owned.led));
        workers.put(owned.group, worker);
        context.tasks().fork("trigger-shard", worker);
      }
    } catch (LocalStream.MissingStreamException _) {
      workers.values().forEach(ShardWorker::stop);
      return false;
    } catch (IOException | RuntimeException e) {
      onFailure(e);
    }
    return true;
  }

  /// The checkpoint records the loss for the trigger's status.
  private void onLostShard(String message) {
    LOGGER.log(System.Logger.Level.WARNING, trigger.name() + ": " + message);
  }

  private StreamConsumer<LocalStream.Change> consumer(LossHandler losses) {
    return new StreamConsumer<>(stream, checkpoints, losses, context::nowMillis);
  }

  ShardReader<LocalStream.Change> open(String shardId, Position position, LossHandler losses) {
    return consumer(losses).open(shardId, position);
  }

  /// Called when a partition has applied changes. Does not block.
  void onChanges(long group) {
    @Nullable ShardWorker worker = workers.get(group);
    if (worker != null) {
      worker.wake();
    }
  }

  void wakeWorkers() {
    workers.values().forEach(ShardWorker::wake);
  }

  /// Whether each partition has a worker in this process, and all workers are idle.
  boolean isIdle() {
    @Nullable TableStream current = context.streams().findRetained(trigger.streamArn());
    return current == null
        || current.status() == TableStream.Status.DISABLED
        || (workers.keySet().containsAll(current.table().schema().partitioning().groups())
            && workers.values().stream().allMatch(ShardWorker::isIdle));
  }

  void onEnded(ShardWorker worker) {
    workers.values().remove(worker);
    @Nullable ShardState last = worker.state();
    if (isStopped || (last != null && last.position().isFinished())) {
      changes.raise();
    }
  }

  void onFailure(Exception cause) {
    if (!isStopped) {
      context.telemetry().bugs().reportIfUnexpected(trigger.name() + " failed", cause);
      failure.set(cause);
    }
  }

  /// Returns the last failure to read or write checkpoints since the previous call, or null.
  @Nullable Exception takeFailure() {
    return failure.getAndSet(null);
  }

  /// Returns the states of the shards that this process has claimed. Does not block.
  List<ShardState> states() {
    return workers.values().stream().flatMap(worker -> Stream.ofNullable(worker.state())).toList();
  }

  /// Does not wait for the calls in progress; see [#hasEnded].
  void stop() {
    isStopped = true;
    workers.values().forEach(ShardWorker::stop);
    changes.raise();
  }

  boolean hasEnded() {
    return ended.isDone();
  }
}
