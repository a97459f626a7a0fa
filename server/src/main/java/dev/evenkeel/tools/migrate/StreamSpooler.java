package dev.evenkeel.tools.migrate;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.stream.ShardReader;
import dev.evenkeel.data.stream.StreamConsumer;
import dev.evenkeel.tools.stream.HttpStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Appends the source's stream to the spool, with one thread for each readable shard. Thread-safe.
final class StreamSpooler {
  private static final int PAGE_RECORDS = 1_000;

  /// Bounds the memory of the pages in flight.
  private static final int REQUESTS_MAX = 16;

  /// AWS Lambda also polls each shard four times per second.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// The pause after a page of recent records, which lets the next page fill up.
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(50);

  /// Records have their time in whole seconds, so a record of this age can be new.
  private static final long CURRENT_MILLIS = 1_100;

  private static final Duration LISTING_INTERVAL = Duration.ofMillis(500);

  /// The number of polls without a write after which a shard counts as quiet.
  private static final int QUIET_POLLS = 6;

  private static final int QUIET_LISTINGS = 3;

  private final MigrationState state;
  private final StreamConsumer<HttpStream.StreamRecord> consumer;
  private final Semaphore requests = new Semaphore(REQUESTS_MAX, true);
  private final Map<String, ShardProgress> reading = new ConcurrentHashMap<>();
  private final AtomicLong writes = new AtomicLong();

  /// The number of listings since a shard finished.
  private final AtomicInteger quietListings = new AtomicInteger();

  /// Receives a permit when a shard ends, so that its children are listed without delay.
  private final Semaphore finishes = new Semaphore(0);

  /// The time up to which the last finished shard was read. The lag grows until it has a child.
  private volatile long lastFinishedMillis = System.currentTimeMillis();

  private interface Sink {
    void accept(List<Change> changes, String shardId, ShardReader<?> reader) throws IOException;
  }

  private static final class ShardProgress {
    final AtomicInteger quietPolls = new AtomicInteger();

    /// The time up to which the shard appears to have been read, in epoch milliseconds.
    volatile long readMillis = System.currentTimeMillis();
  }

  StreamSpooler(Endpoint source, MigrationState state) {
    this.state = state;
    this.consumer =
        new StreamConsumer<>(
            new HttpStream(source::send, state.binding.streamArn()),
            state,
            loss -> {
              throw new MigrationException(loss + "; start a new migration with an empty target");
            },
            System::currentTimeMillis);
    state.iterators.forEach(consumer::resumeWith);
  }

  /// Fixes the positions from which changes are replayed.
  void begin() throws IOException, InterruptedException {
    try {
      consumer.beginAtLatest();
      state.iterators.putAll(consumer.unopenedIterators());
    } catch (ApiException e) {
      throw new MigrationException(e.getMessage() + "; run the command again");
    }
  }

  /// Runs until it fails or is interrupted.
  void run(Spool spool) throws IOException, InterruptedException {
    follow((changes, shardId, reader) -> state.spool(spool, changes, shardId, reader));
  }

  /// Like [#run], but only counts the writes. A lost iterator counts too, because it may hide one.
  void watch() throws IOException, InterruptedException {
    follow((_, shardId, reader) -> {
      if (reader.position().isFinished()) {
        state.finish(shardId);
      } else if (reader.iterator() == null) {
        writes.incrementAndGet();
      }
    });
  }

  private void follow(Sink sink) throws IOException, InterruptedException {
    try (Workers readers = new Workers()) {
      while (true) {

        for (String shardId : consumer.readable()) {
          ShardProgress progress = new ShardProgress();
          if (reading.putIfAbsent(shardId, progress) == null) {
            readers.start(() -> read(shardId, progress, sink));
          }
        }
        quietListings.incrementAndGet();

        if (finishes.tryAcquire(LISTING_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
          finishes.drainPermits();
        }
        readers.check();
      }
    } catch (ApiException e) {
      throw new MigrationException(String.valueOf(e.getMessage()));
    }
  }

  private void read(String shardId, ShardProgress progress, Sink sink)
      throws IOException, InterruptedException {
    ShardReader<HttpStream.StreamRecord> reader =
        consumer.open(shardId, Objects.requireNonNull(state.get(shardId)));
    while (!reader.position().isFinished()) {
      long startMillis = System.currentTimeMillis();
      List<Change> changes = new ArrayList<>();
      requests.acquire();
      try {
        for (HttpStream.StreamRecord record : reader.read(PAGE_RECORDS)) {
          changes.add(Change.of(record.json()));
        }
        long count = changes.stream().filter(each -> each.kind() != Change.Kind.EXPIRE).count();
        progress.quietPolls.updateAndGet(polls -> count == 0 ? polls + 1 : 0);
        writes.addAndGet(count);
        sink.accept(changes, shardId, reader);
      } finally {
        requests.release();
      }
      progress.readMillis = changes.isEmpty() ? startMillis : changes.getLast().millis();
      if (changes.isEmpty() && !reader.position().isFinished()) {
        Thread.sleep(POLL_INTERVAL);
      } else if (System.currentTimeMillis() - progress.readMillis < CURRENT_MILLIS) {
        Thread.sleep(BUSY_INTERVAL);
      }
    }
    quietListings.set(0);
    lastFinishedMillis = progress.readMillis;
    reading.remove(shardId);
    finishes.release();
  }

  /// Returns the number of changes read so far, except deletions by TTL.
  long writes() {
    return writes.get();
  }

  /// Makes [#isQuiet] consider only requests from now on.
  void resetQuiet() {
    quietListings.set(0);
    reading.values().forEach(progress -> progress.quietPolls.set(0));
  }

  /// Whether the stream appears to have no more writes. It may still have some.
  boolean isQuiet() {
    return quietListings.get() >= QUIET_LISTINGS
        && reading.values().stream().allMatch(shard -> shard.quietPolls.get() >= QUIET_POLLS);
  }

  /// Returns the time up to which all shards appear to have been read, in epoch milliseconds.
  long readMillis() {
    return reading.values().stream()
        .mapToLong(shard -> shard.readMillis)
        .min()
        .orElse(lastFinishedMillis);
  }
}
