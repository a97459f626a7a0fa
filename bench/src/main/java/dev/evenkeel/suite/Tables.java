package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Operation;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/// Fills and deletes tables, and waits for their changes.
final class Tables {
  private static final Duration WAIT_MAX = Duration.ofMinutes(5);
  private static final Duration LONG_WAIT_MAX = Duration.ofHours(2);
  private static final long POLL_NANOS = 10_000_000;
  private static final long IDLE_CHECK_NANOS = 500_000_000;
  private static final double IDLE = 0.1;

  private Tables() {}

  /// Fills a temporary table through BatchWriteItem and returns the rate in thousands of items per
  /// second.
  static double batchWriteRate(Server server, long items) throws IOException, BenchFailure {
    server.call("CreateTable", Requests.table("written", false));
    awaitActive(server, "written");
    double rate =
        Load.of(server.process(), server.port(), Workload.BATCH, "written", items)
                .run(items / Operation.BATCHED)
                .throughput()
            * Operation.BATCHED
            / 1e3;
    delete(server, "written");
    return rate;
  }

  /// Sends the write requests for the numbers below `count` in batches, roughly in order.
  ///
  /// @param ports returns the port for each of the loaders
  static void write(
      IntUnaryOperator ports, int loaders, String table, int count, IntFunction<String> request)
      throws IOException {
    Concurrently.run(
        0,
        loaders,
        loader -> {
          try (Client client = new Client(() -> ports.applyAsInt(loader))) {
            for (int i = loader * Requests.BATCH; i < count; i += loaders * Requests.BATCH) {
              send(client, Requests.batch(table, i, request), 5);
            }
          }
        });
  }

  /// Retries, because a cold or overloaded server can reject a batch.
  private static void send(Client client, String batch, int retries) throws IOException {
    try {
      client.call("BatchWriteItem", batch);
    } catch (IOException e) {
      if (retries == 0) {
        throw e;
      }
      Traffic.pause(Duration.ofSeconds(1));
      send(client, batch, retries - 1);
    }
  }

  static String named(String table) {
    return "{\"TableName\":\"" + table + "\"}";
  }

  static void awaitActive(Server server, String table) throws IOException, BenchFailure {
    await(server, "DescribeTable", named(table), "\"TableStatus\":\"ACTIVE\"");
  }

  static void delete(Server server, String table) throws IOException, BenchFailure {
    server.call("DeleteTable", named(table));
    awaitDeleted(server, table);
  }

  static void awaitDeleted(Server server, String table) throws IOException, BenchFailure {
    long from = System.nanoTime();
    while (server.call("ListTables", "{}").contains("\"" + table + "\"")) {
      pause(from, table + " is not deleted");
    }
    awaitIdle(server);
  }

  /// Waits until the server has finished cleaning up, which would otherwise slow down the next
  /// round.
  static void awaitIdle(Server server) throws IOException {
    long used = IDLE_CHECK_NANOS;
    while (used > IDLE_CHECK_NANOS * IDLE) {
      long before = server.process().cpuNanos();
      LockSupport.parkNanos(IDLE_CHECK_NANOS);
      used = server.process().cpuNanos() - before;
    }
  }

  static void await(Server server, String operation, String body, String text)
      throws IOException, BenchFailure {
    long from = System.nanoTime();
    while (!server.call(operation, body).contains(text)) {
      pause(from, operation + " response does not contain " + text);
    }
  }

  /// Polls rarely, so that waiting does not disturb a latency measurement.
  static void awaitSlowly(Server server, String operation, String body, Predicate<String> isDone)
      throws IOException, BenchFailure {
    long from = System.nanoTime();
    while (!isDone.test(server.call(operation, body))) {
      pause(from, operation + " does not return the expected response");
      LockSupport.parkNanos(IDLE_CHECK_NANOS);
    }
  }

  interface Condition {
    boolean holds() throws IOException, BenchFailure;
  }

  /// Waits for work on gigabytes.
  static void awaitLong(String what, Condition condition) throws IOException, BenchFailure {
    long from = System.nanoTime();
    while (!condition.holds()) {
      if (System.nanoTime() - from > LONG_WAIT_MAX.toNanos()) {
        throw new BenchFailure("timed out waiting for %s", what);
      }
      LockSupport.parkNanos(IDLE_CHECK_NANOS);
    }
  }

  private static void pause(long from, String timeoutMessage) throws BenchFailure {
    if (System.nanoTime() - from > WAIT_MAX.toNanos()) {
      throw new BenchFailure("%s after %s", timeoutMessage, WAIT_MAX);
    }
    LockSupport.parkNanos(POLL_NANOS);
  }
}
