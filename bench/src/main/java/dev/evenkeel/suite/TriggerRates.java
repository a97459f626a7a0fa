package dev.evenkeel.suite;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.evenkeel.frontend.api.Operation;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Measures a trigger whose function does nothing, in one process with three zones.
final class TriggerRates {
  private static final String TABLE = "triggered";
  private static final int BACKLOG = 100_000;
  private static final int LONE_WRITES = 100;
  private static final Duration IDLE = Duration.ofMillis(50);
  private static final double DELAY_MILLIS_MAX = 50;
  private static final double RATE_MIN = 10_000;

  /// One permit for each record that the function has received.
  private final Semaphore records = new Semaphore(0);

  private TriggerRates() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    TriggerRates rates = new TriggerRates();
    HttpServer function =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    function.createContext("/", rates::serve);
    function.start();
    String url = "http://127.0.0.1:" + function.getAddress().getPort() + "/";
    try (Server server = Server.start(plan, "triggers", List.of("--functions", "nothing=" + url))) {
      return rates.measure(plan, server);
    } finally {
      function.stop(0);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    String event =
        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
    int count = 0;
    for (int at = event.indexOf("{\"eventID\"");
        at >= 0;
        at = event.indexOf("{\"eventID\"", at + 1)) {
      count++;
    }
    records.release(count);
    exchange.sendResponseHeaders(200, -1);
    exchange.close();
  }

  private List<Figure> measure(Plan plan, Server server) throws IOException, BenchFailure {
    String streamed =
        "{\"StreamSpecification\":{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_IMAGE\"},";
    String stream =
        member(
            server.call("CreateTable", streamed + Requests.table(TABLE, false).substring(1)),
            "LatestStreamArn");
    Concurrently.run(
        0,
        BACKLOG / Requests.BATCH,
        i ->
            server.call(
                "BatchWriteItem",
                Requests.batch(
                    TABLE, i * Requests.BATCH, n -> Requests.putRequest(Requests.item(n)))));
    double[] rates = new double[Math.max(5, plan.rounds())];
    String uuid = "";
    for (int round = 0; round < rates.length; round++) {
      if (round > 0) {
        server.call(Operation.LAMBDA + ".DeleteEventSourceMapping", "{\"UUID\":\"" + uuid + "\"}");
      }
      long start = System.nanoTime();
      uuid = map(server, stream);
      await(BACKLOG);
      rates[round] = BACKLOG * 1e9 / (System.nanoTime() - start);
    }
    double rate = Median.of(rates);
    return List.of(
        new Figure(
            "Records of 1 KB per second from one shard to a function, in batches of 100",
            Text.of("%,.0f/s", rate),
            "≥ 10,000/s",
            rate >= RATE_MIN,
            "range " + Text.range(rates)),
        delay(server));
  }

  private static String map(Server server, String stream) throws IOException, BenchFailure {
    String request =
        "{\"FunctionName\":\"nothing\",\"StartingPosition\":\"TRIM_HORIZON\",\"EventSourceArn\":\"";
    return member(
        server.call(Operation.LAMBDA + ".CreateEventSourceMapping", request + stream + "\"}"),
        "UUID");
  }

  private Figure delay(Server server) throws IOException, BenchFailure {
    double[] millis = new double[LONE_WRITES];
    for (int i = 0; i < millis.length; i++) {
      LockSupport.parkNanos(IDLE.toNanos());
      long start = System.nanoTime();
      server.call("PutItem", Requests.put(TABLE, Requests.item(BACKLOG + i)));
      await(1);
      millis[i] = (System.nanoTime() - start) / 1e6;
    }
    double median = Median.of(millis);
    return new Figure(
        "Time from sending a write to the function's call, on an idle server",
        Text.of("%.1f ms", median),
        "≤ 50 ms",
        median <= DELAY_MILLIS_MAX,
        "range " + Text.range(millis));
  }

  private void await(int count) throws BenchFailure {
    try {
      if (records.tryAcquire(count, 2, TimeUnit.MINUTES)) {
        return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new BenchFailure("the function did not receive %d records", count);
  }

  private static String member(String response, String name) {
    return response.replaceFirst("(?s).*\"" + name + "\":\"([^\"]*)\".*", "$1");
  }
}
