package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/// Sends consistent GetItem requests at a fixed rate and records throughput and latency over time.
/// The clients keep going after a failure.
final class SteadyLoad {
  private static final int CLIENTS = 40;

  private final int port;
  private final String table;
  private final long items;

  /// The interval between two requests of one client.
  private final long pauseNanos;

  private final long stepNanos;
  private final long startNanos = System.nanoTime();
  private final AtomicLongArray completed;
  private final AtomicLongArray slowestNanos;
  private final List<Thread> clients = new ArrayList<>();

  /// Starts the load immediately.
  ///
  /// @param rate the total requests per second
  /// @param step the width of the time buckets in which results are counted
  SteadyLoad(Region region, int rate, Duration length, Duration step) {
    this.port = region.router().port();
    this.table = region.name();
    this.items = region.items();
    this.pauseNanos = Duration.ofSeconds(1).toNanos() * CLIENTS / rate;
    this.stepNanos = step.toNanos();
    int steps = (int) length.dividedBy(step);
    this.completed = new AtomicLongArray(steps);
    this.slowestNanos = new AtomicLongArray(steps);
    for (int client = 0; client < CLIENTS; client++) {
      long first = startNanos + pauseNanos * client / CLIENTS;
      clients.add(Thread.ofVirtual().start(() -> run(first)));
    }
  }

  private void run(long first) {
    Socket socket = new Socket();
    long due = first;
    while (due - startNanos < stepNanos * completed.length()) {
      LockSupport.parkNanos(due - System.nanoTime());
      long sent = System.nanoTime();
      if (sent - due < 0) {
        continue;
      }
      try {
        if (!socket.isConnected()) {
          Probe.connect(socket, port);
        }
        count(sent, new String(Probe.exchange(socket, "GetItem", request()), ISO_8859_1));
      } catch (IOException _) {
        // The server is down, so the next request reconnects. Failed requests are not counted.
        close(socket);
        socket = new Socket();
      }
      // A client waits for each response and does not catch up on lost time.
      due = Math.max(due + pauseNanos, System.nanoTime());
    }
    close(socket);
  }

  private String request() {
    return Text.of(
        "{\"TableName\":\"%s\",\"Key\":{\"pk\":{\"S\":\"user%012d\"}},\"ConsistentRead\":true}",
        table, ThreadLocalRandom.current().nextLong(items));
  }

  private void count(long sent, String response) {
    long now = System.nanoTime();
    int step = (int) ((now - startNanos) / stepNanos);
    if (step < completed.length() && response.startsWith("HTTP/1.1 200")) {
      completed.incrementAndGet(step);
      slowestNanos.accumulateAndGet(step, now - sent, Math::max);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is no longer needed.
    }
  }

  /// Waits until the given time after the start of the run.
  void await(Duration time) {
    long deadline = startNanos + time.toNanos();
    for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  /// Waits for the run to finish and returns the successful requests per second for each step.
  double[] completedPerSecond() throws IOException {
    awaitEnd();
    double[] rates = new double[completed.length()];
    for (int step = 0; step < rates.length; step++) {
      rates[step] = completed.get(step) * 1e9 / stepNanos;
    }
    return rates;
  }

  /// Waits for the run to finish and returns the highest latency among the responses received in
  /// each step.
  double[] slowestMillis() throws IOException {
    awaitEnd();
    double[] millis = new double[completed.length()];
    for (int step = 0; step < millis.length; step++) {
      millis[step] = slowestNanos.get(step) / 1e6;
    }
    return millis;
  }

  /// Waits for the run to finish.
  void awaitEnd() throws IOException {
    try {
      for (Thread client : clients) {
        client.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
