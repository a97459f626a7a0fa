package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes share one machine, so none of them can use all of its CPUs. One table is written as
/// fast as the nodes respond, and another at a low, fixed rate.
///
/// Each noisy request is a full batch of 1 KB items.
@Tag("chaos")
@Tag("timed")
class NoisyTableTest {
  private static final int NOISY_CLIENTS = Integer.getInteger("chaos.noisy.clients", 768);
  private static final int ITEM_BYTES = 1_000;
  private static final int BATCH_ITEMS = 25;
  private static final int BATCHES = 8;
  private static final Duration RAMP_UP = Duration.ofSeconds(10);
  private static final Duration DURATION = Duration.ofSeconds(30);
  private static final Duration QUIET_INTERVAL = Duration.ofMillis(100);
  private static final Duration LATENCY_MAX = Duration.ofSeconds(1);

  /// The noisy clients back off exponentially, with jitter, as the SDKs do.
  private static final int BACKOFF_MILLIS_MIN = 50;

  private static final int BACKOFF_MILLIS_MAX = 2_000;

  private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> noisy = new ArrayList<>();
  private final LongAdder accepted = new LongAdder();
  private final LongAdder throttled = new LongAdder();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private RegionProcesses region;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    region = new RegionProcesses(directory);
    region.start();
    try (Connection connection = region.connect(0)) {
      Table.create(connection);
      Table.create(connection, "noisy", "");
      for (int i = 0; i < BATCHES; i++) {
        Response response = connection.call("BatchWriteItem", batch(i));
        assertThat(response.isSuccess()).as("%s", response).isTrue();
      }
    }
  }

  @AfterEach
  void stop() throws IOException {
    stopped.countDown();
    region.close();
    clients.close();
  }

  @Test
  void aQuietTableCompletesItsWritesWithinASecond() throws Exception {
    startNoise();
    List<Future<Boolean>> quiet = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 0; i < DURATION.dividedBy(QUIET_INTERVAL); i++) {
      int number = i;
      long due = start + QUIET_INTERVAL.toNanos() * i;
      Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
      quiet.add(clients.submit(() -> writesInTime(number, due)));
    }
    List<Future<Boolean>> atFullLoad =
        quiet.subList((int) RAMP_UP.dividedBy(QUIET_INTERVAL), quiet.size());
    double share = shareInTime(atFullLoad);
    stopNoise();

    System.out.printf(
        "chaos: NoisyTableTest: quiet writes within a second: %.1f %% at full load, %.1f %% of all;"
            + " noisy writes: %s accepted, %s throttled%n",
        100 * share, 100 * shareInTime(quiet), accepted, throttled);
    assertThat(share).isGreaterThanOrEqualTo(0.95);
  }

  @Test
  void aTableThatIsAloneIsNotThrottled() throws Exception {
    startNoise();
    Thread.sleep(RAMP_UP.plusSeconds(5));
    stopNoise();

    System.out.printf(
        "chaos: NoisyTableTest: alone: %s accepted, %s throttled%n", accepted, throttled);
    assertThat(accepted.sum()).isPositive();
    assertThat(throttled.sum()).isZero();
  }

  private static double shareInTime(List<Future<Boolean>> writes) throws Exception {
    double inTime = 0;
    for (Future<Boolean> write : writes) {
      inTime += write.get() ? 1 : 0;
    }
    return inTime / writes.size();
  }

  private void startNoise() {
    for (int i = 0; i < NOISY_CLIENTS; i++) {
      int client = i;
      noisy.add(clients.submit(() -> writeUntilStopped(client)));
    }
  }

  private void stopNoise() throws Exception {
    stopped.countDown();
    for (Future<?> client : noisy) {
      client.get();
    }
  }

  private long writeUntilStopped(int client) throws Exception {
    Thread.sleep(RAMP_UP.multipliedBy(client).dividedBy(NOISY_CLIENTS));
    String batch = batch(client % BATCHES);
    Random jitter = new Random(client);
    long requests = 0;
    int backoff = 0;
    try (Connection connection = region.connect(client % region.count())) {
      while (!stopped.await(jitter.nextInt(backoff + 1), TimeUnit.MILLISECONDS)) {
        Response response = connection.call("BatchWriteItem", batch);
        requests++;
        boolean isPartial = response.isSuccess() && response.body().contains("PutRequest");
        boolean isComplete = response.isSuccess() && !isPartial;
        accepted.add(isComplete ? 1 : 0);
        throttled.add(isPartial || response.isError("ThrottlingException") ? 1 : 0);
        backoff = isComplete ? 0 : Math.clamp(2L * backoff, BACKOFF_MILLIS_MIN, BACKOFF_MILLIS_MAX);
      }
    }
    return requests;
  }

  private static String batch(int number) {
    return IntStream.range(0, BATCH_ITEMS)
        .mapToObj(i -> Table.item("batch-" + number, "item-" + i, "v".repeat(ITEM_BYTES)))
        .map(item -> "{\"PutRequest\": {\"Item\": " + item + "}}")
        .collect(Collectors.joining(",", "{\"RequestItems\": {\"noisy\": [", "]}}"));
  }

  /// The write is not retried, and its latency counts from when it was due.
  private boolean writesInTime(int number, long due) throws IOException {
    try (Connection connection = region.connect(number % region.count())) {
      return Table.put(connection, "quiet-" + number, "small", "v").isSuccess()
          && System.nanoTime() - due < LATENCY_MAX.toNanos();
    }
  }
}
