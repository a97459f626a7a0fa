package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.memory.MemoryPool;
import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import dev.evenkeel.platform.memory.MemoryShortage;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.service.stream.LocalStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Delivers the records of one shard for one trigger, on its own virtual thread, for as long as
/// this process owns the shard.
final class ShardWorker implements Runnable {
  private static final System.Logger LOGGER = System.getLogger(ShardWorker.class.getName());
  private static final Duration CLAIM_POLL = Duration.ofMillis(100);
  private static final Backoff AFTER_ERRORS = Backoff.ofMillis(50, 2_000);

  /// After a crash, about this much of the delivered records is delivered again.
  private static final long SAVE_MILLIS = 1_000;

  /// The time that the previous owner gets to release its claim after its longest possible call.
  private static final Duration RELEASE_TIME = Duration.ofSeconds(10);

  private static final int RELEASE_ATTEMPTS = 5;

  /// The records, and the bodies of the calls.
  private static final int ROUND_COPIES = 3;

  private final TriggerRunner runner;
  private final TriggerContext context;
  private final Trigger.Delivery options;
  private final String shardId;
  private final BooleanSupplier isOwned;
  private final Signal records;

  /// Each ends the pause of one lane.
  private final List<Runnable> pauses = new CopyOnWriteArrayList<>();

  private final AtomicReference<ShardState.Outcomes> outcomes =
      new AtomicReference<>(ShardState.Outcomes.NONE);
  private final AtomicBoolean isSaving = new AtomicBoolean();

  private volatile boolean isStopped;
  private volatile @Nullable ClaimedShard claimed;
  private volatile Round round = new Round(new Position.Finished());

  /// The commit time of the last record that was read, while more records are waiting behind it.
  private volatile long backlogMillis;

  /// When the last periodic save began. Accessed only by the runner's thread.
  private long savedMillis;

  /// The memory that the current round has reserved from the runner.
  private int reservedBytes;

  /// The memory of the current round in the pool of all triggers.
  private final Reservation memory;

  /// Whether the last page did not fit. A single small record always does, even while the functions
  /// of other triggers hold the pool.
  private boolean isShortOfMemory;

  /// @param isOwned whether this process owns the shard now; must not block
  ShardWorker(TriggerRunner runner, String shardId, BooleanSupplier isOwned) {
    this.runner = runner;
    this.context = runner.context;
    this.options = runner.trigger.delivery();
    this.shardId = shardId;
    this.memory = context.environment().memory().triggers().openEssential();
    this.isOwned = isOwned;
    this.records = new Signal(context.tasks());
    this.savedMillis = context.monotonicMillis() - SAVE_MILLIS;
  }

  /// Reports that the shard may have new records. Does not block.
  void wake() {
    records.raise();
  }

  /// Lets the calls in progress end, and starts no others. Does not block.
  void stop() {
    isStopped = true;
    records.raise();
    pauses.forEach(Runnable::run);
  }

  boolean isStopped() {
    return isStopped;
  }

  /// Stops the worker if this process no longer owns the shard.
  boolean mayCall() {
    if (!isOwned.getAsBoolean()) {
      stop();
    }
    return !isStopped();
  }

  /// Waits for the given time, or until the worker stops.
  void pause(Duration time) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Runnable end = () -> over.complete(null);
    pauses.add(end);
    Tasks.Timer timer = context.tasks().after(time, end);
    if (!isStopped()) {
      over.join();
    }
    timer.cancel();
    pauses.remove(end);
  }

  void report(UnaryOperator<ShardState.Outcomes> change) {
    outcomes.updateAndGet(change);
  }

  /// Returns what a save would store now, or null before the shard is claimed.
  @Nullable ShardState state() {
    return claimed == null ? null : state(runner.context.ownClaim());
  }

  private ShardState state(ShardState.Claim claim) {
    Round.Progress progress = round.progress();
    long pending = progress.pendingMillis() == 0 ? backlogMillis : progress.pendingMillis();
    return new ShardState(
        progress.position(), claim, pending, Objects.requireNonNull(outcomes.get()));
  }

  /// Stores the state in the background if that is due. Called regularly by the runner's thread.
  void tick() {
    @Nullable ClaimedShard shard = claimed;
    long now = context.monotonicMillis();
    // A stopped worker may still be in a long call, during which its lag must stay visible.
    var _ = mayCall();
    if (shard != null
        && now - savedMillis >= SAVE_MILLIS
        && !shard.stored().equals(state())
        && isSaving.compareAndSet(false, true)) {
      savedMillis = now;
      context.tasks().fork("trigger-checkpoint", () -> save(shard));
    }
  }

  private void save(ClaimedShard shard) {
    try {
      if (!shard.save(() -> state(runner.context.ownClaim()))) {
        stop();
      }
    } catch (IOException | ApiException e) {
      runner.onFailure(e);
    } finally {
      isSaving.set(false);
    }
  }

  @Override
  public void run() {
    try {
      @Nullable ClaimedShard shard = claim();
      if (shard != null) {
        follow(shard);
        release(shard);
      }
    } catch (IOException | RuntimeException e) {
      runner.onFailure(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      stop();
      runner.releaseMemory(reservedBytes);
      memory.close();
      runner.onEnded(this);
    }
  }

  /// Returns null if the shard is finished or the worker has stopped.
  private @Nullable ClaimedShard claim() throws IOException {
    ShardState.Claim own = runner.context.ownClaim();
    long patienceMillis = context.options().timeout().plus(RELEASE_TIME).toMillis();
    long deadline = context.monotonicMillis() + patienceMillis;
    while (mayCall()) {
      @Nullable ShardState seen = runner.checkpoints.read(shardId);
      if (seen == null || seen.position().isFinished()) {
        return null;
      }
      if (!seen.claim().equals(own)
          && runner.guard.isLive(seen.claim().node(), seen.claim().run())
          && context.monotonicMillis() < deadline) {
        context.telemetry().probes().hit("trigger.claim-awaited");
        pause(CLAIM_POLL);
        continue;
      }
      @Nullable ClaimedShard shard = ClaimedShard.take(runner.checkpoints, shardId, seen, own);
      if (shard != null) {
        return shard;
      }
    }
    return null;
  }

  private void follow(ClaimedShard shard) throws InterruptedException {
    ShardState first = shard.stored();
    round = new Round(first.position());
    backlogMillis = first.pendingMillis();
    outcomes.set(first.outcomes());
    claimed = shard;
    ShardReader<LocalStream.Change> reader = runner.open(shardId, first.position(), this::onLoss);
    for (int failures = 0; !isStopped() && !round.end().isFinished(); ) {
      round = new Round(round.end());
      try {
        gather(reader);
        failures = 0;
      } catch (MemoryShortage _) {
        reader = runner.open(shardId, round.end(), this::onLoss);
        failures = awaitMemory(failures);
      } catch (IOException | RuntimeException e) {
        context.telemetry().bugs().reportIfUnexpected("cannot read " + shardId, e);
        // The reader may be ahead of the round.
        reader = runner.open(shardId, round.end(), this::onLoss);
        onReadFailure(e.getMessage(), failures++);
      }
      deliver();
      runner.releaseMemory(reservedBytes);
      memory.close();
      reservedBytes = 0;
    }
  }

  /// Returns the new number of consecutive failures.
  private int awaitMemory(int failures) {
    boolean isStuck = isShortOfMemory && round.count() == 0;
    isShortOfMemory = true;
    if (!isStuck) {
      return 0;
    }
    onReadFailure("slow or failing functions hold all memory for triggers", failures);
    return failures + 1;
  }

  private void onReadFailure(@Nullable String cause, int failures) {
    // The first failures are usually an election, which is no news to the operator.
    if (AFTER_ERRORS.delay(failures).equals(AFTER_ERRORS.max())) {
      String reason = "cannot read " + shardId + ": " + cause;
      // Records may be waiting, so the lag must grow and raise the alarm.
      if (backlogMillis == 0) {
        backlogMillis = context.nowMillis();
      }
      report(it -> it.failed(reason, context.nowMillis()));
    }
    pause(AFTER_ERRORS.delay(failures));
  }

  private void onLoss(String message) {
    LOGGER.log(System.Logger.Level.WARNING, runner.trigger.name() + ": " + message);
    report(it -> it.lost(message, context.nowMillis()));
  }

  /// Reads until the round is full, or the shard has no more records and the window has passed.
  private void gather(ShardReader<LocalStream.Change> reader)
      throws IOException, InterruptedException {
    int countMax = options.batchSize() * options.parallelization();
    long bytesMax = (long) Invoker.BATCH_BYTES_MAX * options.parallelization();
    long deadline = Long.MAX_VALUE;
    while (!isStopped() && round.count() < countMax && round.bytes() < bytesMax && reserve()) {
      boolean hasMore = readPage(reader, countMax - round.count());
      long now = context.monotonicMillis();
      if (round.count() > 0) {
        deadline = Math.min(deadline, now + TimeUnit.SECONDS.toMillis(options.windowSeconds()));
      }
      if (reader.position().isFinished() || (!hasMore && now >= deadline)) {
        return;
      }
      if (!hasMore && round.count() == 0) {
        report(ShardState.Outcomes::recovered);
        records.await();
      } else if (!hasMore) {
        records.await(Duration.ofMillis(deadline - now));
      }
    }
  }

  /// Reserves memory for a page. Only an empty round waits for it; any other is sent as it is.
  private boolean reserve() throws InterruptedException {
    MemoryPool pool = context.environment().memory().triggers();
    if (round.count() > 0 && pool.reservedBytes() > pool.capacity() / 2) {
      // A failing function holds its rounds for long. Leave room for the first pages of other
      // triggers.
      return false;
    }
    boolean isReserved = runner.reserveMemory(LocalStream.PAGE_BYTES_MAX, round.count() == 0);
    reservedBytes += isReserved ? LocalStream.PAGE_BYTES_MAX : 0;
    return isReserved;
  }

  /// Returns whether more records may follow immediately.
  private boolean readPage(ShardReader<LocalStream.Change> reader, int wanted)
      throws IOException, InterruptedException {
    Position before = reader.position();
    // Filters may reject most records, so a page may hold more than one batch.
    int limit = options.filters().isEmpty() ? wanted : Limits.GET_RECORDS_MAX;
    List<LocalStream.Change> page =
        reader.read(isShortOfMemory ? 1 : Math.min(limit, Limits.GET_RECORDS_MAX));
    List<Event> events = new ArrayList<>();
    for (LocalStream.Change change : page) {
      KinesisDestination.@Nullable Precision precision = options.precision();
      byte[] json =
          precision == null
              ? runner.json.forFunction(change.page(), change.record())
              : runner.json.forKinesis(change.page(), change.record(), precision);
      if (runner.filter.matches(json)) {
        events.add(new Event(change, json));
      }
    }
    memory.add(ROUND_COPIES * events.stream().mapToLong(event -> event.json.length).sum());
    isShortOfMemory = false;
    context.meters().filtered.add(page.size() - events.size());
    round.add(events, reader.position());
    backlogMillis =
        page.isEmpty() || reader.position().isFinished()
            ? 0
            : TimeUnit.MICROSECONDS.toMillis(page.getLast().record().commitMicros());
    int surplus = (int) Math.max(0, reservedBytes - round.bytes());
    reservedBytes -= surplus;
    runner.releaseMemory(surplus);
    return !page.isEmpty() || !reader.position().equals(before);
  }

  private void deliver() throws InterruptedException {
    List<List<Event>> lanes = List.copyOf(round.lanes(options.parallelization()));
    List<CompletableFuture<Void>> others = new ArrayList<>();
    for (List<Event> lane : lanes.subList(Math.min(1, lanes.size()), lanes.size())) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      others.add(end);
      context.tasks().fork("trigger-lane", () -> deliver(lane, end));
    }
    if (!lanes.isEmpty()) {
      deliver(lanes.getFirst(), new CompletableFuture<>());
    }
    others.forEach(CompletableFuture::join);
  }

  /// A lane ends early only if the worker has stopped, so no later round can skip its records.
  private void deliver(List<Event> lane, CompletableFuture<Void> end) {
    try {
      if (runner.trigger.isDestination()) {
        new KinesisSender(context, runner.trigger, this, runner.calls).deliver(lane);
      } else {
        new Invoker(context, runner.trigger, this, runner.calls).deliver(lane);
      }
    } catch (InterruptedException _) {
      stop();
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      stop();
      runner.onFailure(e);
    } finally {
      end.complete(null);
    }
  }

  /// Without the release, the next owner would wait for the timeout of a call.
  private void release(ClaimedShard shard) throws IOException, InterruptedException {
    if (round.progress().position().isFinished()) {
      report(ShardState.Outcomes::recovered);
    }
    for (int failures = 0; ; failures++) {
      try {
        var _ = shard.save(() -> state(ShardState.Claim.RELEASED));
        return;
      } catch (ApiException e) {
        if (failures == RELEASE_ATTEMPTS) {
          throw e;
        }
        context.tasks().pause(AFTER_ERRORS.delay(failures));
      }
    }
  }
}
