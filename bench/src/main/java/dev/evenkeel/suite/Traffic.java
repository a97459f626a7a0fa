package dev.evenkeel.suite;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Clients that run a script until they are closed, each on its own thread and connection.
///
/// At a fixed rate, step *k* is due at `start + k / rate`, and its latency counts from then. Every
/// latency is kept, so that windows can be cut out of one uninterrupted load.
final class Traffic implements AutoCloseable {
  /// The rate at which each client starts a step as soon as its previous one has ended.
  static final int UNLIMITED = 0;

  private static final int SECONDS_MAX = 1_800;
  private static final int FAILED = -1;

  /// A step that has not ended this long after its window counts as failed.
  private static final Duration LATE = Duration.ofSeconds(15);

  interface Script {
    void run(Client client, int step) throws IOException;
  }

  private final int rate;
  private final Script script;
  private final long start;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger succeeded = new AtomicInteger();

  /// The latency of each step, or 0 until it ends.
  private final AtomicIntegerArray micros;

  private volatile @Nullable IOException failure;
  private volatile boolean isClosed;

  /// @param ports returns the current port for a client's number
  /// @param rate the steps per second of all clients together
  Traffic(IntUnaryOperator ports, int clients, int rate, Script script) {
    this.rate = rate;
    this.script = script;
    micros = new AtomicIntegerArray(rate * SECONDS_MAX);

    start = System.nanoTime();
    for (int i = 0; i < clients; i++) {
      int number = i;
      threads.add(Thread.ofPlatform().daemon().start(() -> run(() -> ports.applyAsInt(number))));
    }
  }

  private void run(IntSupplier port) {
    try (Client client = new Client(port)) {
      for (int step = next.getAndIncrement(); awaitTurn(step); step = next.getAndIncrement()) {

        int result = FAILED;
        try {
          script.run(client, step);
          result = (int) ((System.nanoTime() - due(step)) / 1_000) + 1;
          succeeded.incrementAndGet();
        } catch (IOException e) {
          failure = e;
        }
        if (step < micros.length()) {

          micros.set(step, result);
        }
      }
    }
  }

  private boolean awaitTurn(int step) {
    while (!isClosed && due(step) - System.nanoTime() > 0) {
      LockSupport.parkNanos(due(step) - System.nanoTime());
    }
    return !isClosed;
  }

  /// Returns the time at which a step is due, on the monotonic clock.
  long due(int step) {
    return rate == UNLIMITED ? start : start + step * 1_000_000_000L / rate;
  }

  /// Returns the number of steps that have become due, rounded down to an even number.
  int position() {
    return (int) ((System.nanoTime() - start) * rate / 2_000_000_000L) * 2;
  }

  /// Waits for the given time, and returns the steps that were due in it.
  Latencies window(Duration length) {
    int from = position();
    pause(length);
    return between(from, position());
  }

  /// Returns the steps between two positions, once they have ended.
  Latencies between(int from, int to) {
    long deadline = due(to) + LATE.toNanos();
    double[] millis = new double[to - from];
    for (int step = from; step < to; step++) {
      while (micros.get(step) == 0 && deadline - System.nanoTime() > 0) {
        pause(Duration.ofMillis(10));
      }
      millis[step - from] =
          micros.get(step) > 0 ? micros.get(step) / 1e3 : Double.POSITIVE_INFINITY;
    }
    return new Latencies(millis);
  }

  /// Returns the successful steps per second so far.
  double throughput() {
    return succeeded.get() * 1e9 / (System.nanoTime() - start);
  }

  void requireNoFailure() throws IOException {
    IOException latest = failure;
    if (latest != null) {
      throw latest;
    }
  }

  static void pause(Duration length) {
    long end = System.nanoTime() + length.toNanos();
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  /// Waits for the steps that have started.
  @Override
  public void close() {
    isClosed = true;
    threads.forEach(LockSupport::unpark);
    while (threads.stream().anyMatch(Thread::isAlive)) {
      pause(Duration.ofMillis(5));
    }
    if (failure != null) {
      System.err.println("bench: the last failed request: " + failure);
    }
  }
}
