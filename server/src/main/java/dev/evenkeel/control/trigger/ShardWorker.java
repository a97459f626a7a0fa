package dev.evenkeel.control.trigger;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.KinesisDestination;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.Trigger;
import dev.evenkeel.data.stream.Position;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.Backoff;
import dev.evenkeel.service.stream.LocalStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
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

  private final AtomicLong wakes = new AtomicLong();

  /// The value of `wakes` before the latest read that found nothing to deliver.
  private volatile long idleWakes = -1;

  private volatile boolean isStopped;
  private volatile @Nullable ClaimedShard claimed;
  private volatile Round round = new Round(new Position.Finished());

  /// The commit time of the last record that was read, while more records are waiting behind it.
  private volatile long backlogMillis;

  /// When the last periodic save began. Accessed only by the runner's thread.
  private long savedMillis;

  /// What follows a page.
  private enum Page {
    MORE,
    LAST,
    OUT_OF_MEMORY
  }

  /// @param isOwned whether this process owns the shard now; must not block
  ShardWorker(TriggerRunner runner, String shardId, BooleanSupplier isOwned) {
    this.runner = runner;
    this.context = runner.context;
    this.options = runner.trigger.delivery();
    this.shardId = shardId;
    this.isOwned = isOwned;
    this.records = new Signal(context.tasks());
    this.savedMillis = context.monotonicMillis() - SAVE_MILLIS;
  }

  /// Reports that the shard may have new records. Does not block.
  void wake() {
    wakes.incrementAndGet();
    records.raise();
  }

  /// Whether all records from before the latest [#wake] are delivered.
  boolean isIdle() {
    return idleWakes == wakes.get();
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
    Tasks.Timer timer = context.tasks().after(time, () -> over.complete(null));
    await(over);
    timer.cancel();
  }

  /// Waits for a future, which is completed early if the worker stops.
  void await(CompletableFuture<Void> over) {
    Runnable end = () -> over.complete(null);
    pauses.add(end);
    if (!isStopped()) {
      over.join();
    }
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
          && runner.context.hosts().isLive(seen.claim().node(), seen.claim().run())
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
    if (first.outcomes().isFailing()) {
      runner.memory.setFailing(true);
    }
    claimed = shard;
    ShardReader<LocalStream.Change> reader = runner.open(shardId, first.position(), this::onLoss);
    for (int failures = 0; !isStopped() && !round.end().isFinished(); ) {
      round = new Round(round.end());
      try {
        gather(reader);
        failures = 0;
      } catch (IOException | RuntimeException e) {
        context.telemetry().bugs().reportIfUnexpected("cannot read " + shardId, e);
        onReadFailure(e.getMessage(), failures++);
      } catch (InterruptedException e) {
        stop();
        throw e;
      } finally {
        // It also releases the round's memory.
        deliver();
      }
      // The reader is ahead if a page has failed, or has not fit.
      if (!reader.position().equals(round.end())) {
        reader = runner.open(shardId, round.end(), this::onLoss);
      }
    }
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
    while (!isStopped() && round.count() < countMax && round.bytes() < bytesMax) {
      long wakesBefore = wakes.get();
      Page page = readPage(reader, countMax - round.count());
      if (page == Page.OUT_OF_MEMORY) {
        return;
      }
      boolean hasMore = page == Page.MORE;
      long now = context.monotonicMillis();
      if (round.count() > 0) {
        deadline = Math.min(deadline, now + TimeUnit.SECONDS.toMillis(options.windowSeconds()));
      }
      if (reader.position().isFinished() || (!hasMore && now >= deadline)) {
        return;
      }
      if (!hasMore && round.count() == 0) {
        report(ShardState.Outcomes::recovered);
        idleWakes = wakesBefore;
        records.await();
      } else if (!hasMore) {
        records.await(Duration.ofMillis(deadline - now));
      }
    }
  }

  /// Adds as much of the next page to the round as fits into memory.
  private Page readPage(ShardReader<LocalStream.Change> reader, int wanted)
      throws IOException, InterruptedException {
    Position before = reader.position();
    // Filters may reject most records, so a page may hold more than one batch.
    int limit = options.filters().isEmpty() ? wanted : Limits.GET_RECORDS_MAX;
    runner.reads.acquire();
    try {
      List<LocalStream.Change> page = reader.read(Math.min(limit, Limits.GET_RECORDS_MAX));
      for (LocalStream.Change change : page) {
        backlogMillis = TimeUnit.MICROSECONDS.toMillis(change.record().commitMicros());
        if (!add(change, before)) {
          return Page.OUT_OF_MEMORY;
        }
      }
      round.advance(reader.position());
      if (page.isEmpty() || reader.position().isFinished()) {
        backlogMillis = 0;
      }
      return page.isEmpty() && reader.position().equals(before) ? Page.LAST : Page.MORE;
    } finally {
      runner.reads.release();
    }
  }

  /// Returns false if memory has run out, so that the round must be delivered as it is.
  private boolean add(LocalStream.Change change, Position pageStart) throws IOException {
    byte[] json = json(change);
    if (!runner.filter.matches(json)) {
      context.meters().filtered.increment();
      round.advance(new Position.After(change.page().sequenceNumber(change.record())));
      return true;
    }
    Event event = new Event(change, json, pageStart);
    boolean fits = runner.memory.tryTake(Event.BYTES + event.loadedBytes());
    if (fits) {
      round.add(event);
    } else if (round.count() == 0) {
      // The event's lane waits for the memory, and then reads the record again.
      event.setJson(null);
      runner.memory.take(Event.BYTES);
      round.add(event);
    }
    return fits;
  }

  private byte[] json(LocalStream.Change change) {
    KinesisDestination.@Nullable Precision precision = options.precision();
    return precision == null
        ? runner.json.forFunction(change.page(), change.record())
        : runner.json.forKinesis(change.page(), change.record(), precision);
  }

  /// Reads the records of events whose memory is reserved. Blocks.
  ///
  /// @return false if the worker has stopped, which it does if the records have been trimmed. Its
  ///   successor starts at the checkpoint, and reports that loss.
  boolean readAgain(List<Event> batch) throws InterruptedException {
    for (int failures = 0; mayCall(); failures++) {
      ShardReader<LocalStream.Change> reader =
          runner.open(shardId, batch.getFirst().before, _ -> stop());
      Deque<Event> missing = new ArrayDeque<>(batch);
      try {
        // A read that does not advance has reached the end of the shard.
        for (@Nullable Position last = null; mayCall() && !reader.position().equals(last); ) {
          last = reader.position();
          loadFromPage(reader, missing);
          if (missing.isEmpty()) {
            return true;
          }
        }
        stop();
      } catch (IOException | ApiException e) {
        onReadFailure(e.getMessage(), failures);
      }
    }
    return false;
  }

  private void loadFromPage(ShardReader<LocalStream.Change> reader, Deque<Event> missing)
      throws IOException, InterruptedException {
    runner.reads.acquire();
    try {
      for (LocalStream.Change change : reader.read(Limits.GET_RECORDS_MAX)) {
        if (!missing.isEmpty()
            && missing
                .getFirst()
                .sequenceNumber
                .equals(change.page().sequenceNumber(change.record()))) {
          missing.removeFirst().setJson(json(change));
        }
      }
    } finally {
      runner.reads.release();
    }
  }

  private void deliver() {
    List<Lane> lanes =
        round.lanes(options.parallelization()).stream()
            .map(events -> new Lane(this, runner.memory, events))
            .toList();
    List<CompletableFuture<Void>> others = new ArrayList<>();
    for (Lane lane : lanes.subList(Math.min(1, lanes.size()), lanes.size())) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      others.add(end);
      context.tasks().fork("trigger-lane", () -> deliver(lane, end));
    }
    if (!lanes.isEmpty()) {
      deliver(lanes.getFirst(), new CompletableFuture<>());
    }
    others.forEach(CompletableFuture::join);
    runner.memory.release((long) round.count() * Event.BYTES);
  }

  /// A lane ends early only if the worker has stopped, so no later round can skip its records.
  private void deliver(Lane lane, CompletableFuture<Void> end) {
    try (lane) {
      if (runner.trigger.isDestination()) {
        new KinesisSender(context, runner.trigger, this, lane, runner.calls).deliver();
      } else {
        new Invoker(context, runner.trigger, this, lane, runner.calls).deliver();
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
