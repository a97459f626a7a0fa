package dev.evenkeel.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.engine.storage.MemoryItemStore;
import dev.evenkeel.engine.wal.LogOptions;
import dev.evenkeel.kit.NewTable;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.runtime.RealEnvironment;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.StorageOptions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Benchmarks items per second for single puts and for transactions of four puts in one group and
/// in four groups. Uses an in-memory, single-zone region so that it measures CPU cost, with 64
/// requests in flight.
///
/// Run it manually: `main [seconds per round] [rounds]`.
final class TransactionThroughput {
  private static final int IN_FLIGHT = 64;
  private static final int KEYS = 100_000;
  private static final long MEMORY_BYTES = 256L << 20;

  private final Database database;
  private final long nanos;

  private TransactionThroughput(Database database, long nanos) {
    this.database = database;
    this.nanos = nanos;
  }

  public static void main(String[] args) throws Exception {
    long seconds = args.length > 0 ? Long.parseLong(args[0]) : 5;
    int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    try (RealEnvironment environment =
            RealEnvironment.inMemory(
                MEMORY_BYTES,
                bug -> {
                  throw new AssertionError(bug);
                });
        Database database =
            DatabaseBuilder.open(
                environment,
                MemoryItemStore.create(),
                new DatabaseBuilder(
                    "local",
                    () -> "localhost",
                    new Telemetry(),
                    LogOptions.DEFAULT.inMemory(),
                    StorageOptions.DEFAULT))) {
      TransactionThroughput run =
          new TransactionThroughput(database, TimeUnit.SECONDS.toNanos(seconds));
      run.tables();
      for (int round = 1; round <= rounds; round++) {
        double put = run.rate("PutItem", TransactionThroughput::put, 1);
        double one = run.rate("TransactWriteItems", n -> transaction(n, 1), 4);
        double four = run.rate("TransactWriteItems", n -> transaction(n, 4), 4);
        System.out.printf(
            "round %d: put %.0f items/s, 4 in one group %.0f (%.2f), over 4 groups %.0f (%.2f)%n",
            round, put, one, one / put, four, four / put);
      }
    }
  }

  private void tables() {
    for (int i = 0; i < 4; i++) {
      String body = NewTable.of("Tab" + i, "h:S").json();
      if (!call("CreateTable", body)) {
        throw new IllegalStateException("no table");
      }
      while (!call("PutItem", put(i).replace("Tab0", "Tab" + i))) {
        Thread.onSpinWait();
      }
    }
    while (!call("TransactWriteItems", transaction(0, 4))) {
      Thread.onSpinWait();
    }
  }

  private static String item(long n) {
    return "{\"h\":{\"S\":\"k%d\"},\"v\":{\"S\":\"%s\"}}".formatted(n % KEYS, "v".repeat(100));
  }

  private static String put(long n) {
    return "{\"TableName\":\"Tab0\",\"Item\":" + item(n) + "}";
  }

  private static String transaction(long n, int groups) {
    StringBuilder body =
        new StringBuilder("{\"ClientRequestToken\":\"")
            .append(System.nanoTime())
            .append('-')
            .append(n)
            .append("\",\"TransactItems\":[");
    for (int i = 0; i < 4; i++) {
      body.append(i == 0 ? "" : ",")
          .append("{\"Put\":{\"TableName\":\"Tab")
          .append(i % groups)
          .append("\",\"Item\":")
          .append(item(4 * n + i))
          .append("}}");
    }
    return body.append("]}").toString();
  }

  private double rate(String operation, LongFunction<String> body, int items)
      throws InterruptedException {
    Semaphore permits = new Semaphore(IN_FLIGHT);
    AtomicLong done = new AtomicLong();
    AtomicLong failed = new AtomicLong();
    long begin = System.nanoTime();
    long n = 0;
    while (System.nanoTime() - begin < nanos) {
      permits.acquire();
      call(
          operation,
          body.apply(n++),
          succeeded -> {
            (succeeded ? done : failed).incrementAndGet();
            permits.release();
          });
    }
    permits.acquire(IN_FLIGHT);
    double seconds = (System.nanoTime() - begin) / 1e9;
    if (failed.get() > 0) {
      System.out.println(operation + ": " + failed + " failed");
    }
    return done.get() * items / seconds;
  }

  private boolean call(String operation, String body) {
    CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
    call(operation, body, succeeded::complete);
    return succeeded.join();
  }

  private void call(String operation, String body, Consumer<Boolean> done) {
    database
        .dispatcher()
        .dispatch(
            operation, body.getBytes(UTF_8), response -> done.accept(response.status() == 200));
  }
}
