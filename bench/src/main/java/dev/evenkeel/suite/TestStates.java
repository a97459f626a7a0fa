package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Measures sweeps, races and isolated databases, which all start many times from one state, and
/// the recording that they depend on.
final class TestStates {
  private static final int RUNS = 50;
  private static final int DATABASES = 32;
  private static final int RECORDING_ROUNDS = 9;
  private static final int RECORDING_PAIRS = 5_000;
  private static final String TABLE =
      NewTable.of("orders", "p:S").global("by-a", "a:S", "ALL").json();

  private TestStates() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    Path init = Files.createDirectories(plan.work().resolve("data/states"));
    Files.writeString(init.resolve("orders.json"), TABLE);
    Files.writeString(init.resolve("orders.csv"), "p,a\nfirst,one\nsecond,two\n");
    List<Figure> figures =
        new ArrayList<>(List.of(sweep(plan, init), race(plan, init), recording(plan, init)));
    figures.addAll(isolation(plan, init));
    return figures;
  }

  private static SignedClient client(Server server, String key) throws IOException {
    URI endpoint = URI.create("http://127.0.0.1:" + server.port());
    Target target =
        new Target(endpoint, "local", new Credentials(key, "any", null), Trust.of(Map.of()));
    return new SignedClient(new DynamoClient(target, Duration.ofSeconds(10)));
  }

  /// The client retries after a pause, as an SDK does.
  private static Figure sweep(Plan plan, Path init) throws IOException, BenchFailure {
    try (Server server =
        Server.start(plan, "sweep", List.of("--in-memory", "--init", init.toString()))) {
      SignedClient client = client(server, "any");
      long start = System.nanoTime();
      client.send(DynamoClient.ADMIN + "StartSweep", "{'MaxRuns':" + RUNS + "}");
      String step;
      do {
        for (int i = 0; i < 10; i++) {
          String key = "{'p':{'S':'" + i + "'}}";
          client.send("PutItem", "{'TableName':'orders','Item':" + key + "}");
          client.send("GetItem", "{'TableName':'orders','Key':" + key + "}");
        }
        client.send(DynamoClient.ADMIN + "CheckSweep", "{'SweepId':1}");
        step = client.send(DynamoClient.ADMIN + "ContinueSweep", "{'SweepId':1}");
      } while (step.contains("\"done\":false"));
      double seconds = (System.nanoTime() - start) / 1e9;
      if (!step.contains("incomplete after " + RUNS + " runs")) {
        throw new BenchFailure("the sweep ended with %s", step);
      }
      return new Figure(
          "fault sweep of 50 runs, each with 20 requests",
          Text.of("%.1f s", seconds),
          "≤ 5 s",
          seconds <= 5,
          "the first sweep after a start, with the client's retries");
    }
  }

  /// Two actions each write the same item four times, which gives 70 orders.
  private static Figure race(Plan plan, Path init) throws IOException, BenchFailure {
    try (Server server =
            Server.start(plan, "race", List.of("--in-memory", "--init", init.toString()));
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      SignedClient client = client(server, "any");
      long start = System.nanoTime();
      client.send(DynamoClient.ADMIN + "StartSweep", "{'Actions':['',''],'MaxRuns':" + RUNS + "}");
      String step;
      do {
        Future<String> other = threads.submit(() -> raceAction(http, server, 2));
        raceAction(http, server, 1);
        other.get();
        client.send(DynamoClient.ADMIN + "CheckSweep", "{'SweepId':1}");
        step = client.send(DynamoClient.ADMIN + "ContinueSweep", "{'SweepId':1}");
      } while (step.contains("\"done\":false"));
      double seconds = (System.nanoTime() - start) / 1e9;
      if (!step.contains("after " + RUNS + " runs") || !step.contains("reached its limit")) {
        throw new BenchFailure("the race ended with %s", step);
      }
      return new Figure(
          "race of 50 runs, each with 8 requests",
          Text.of("%.1f s", seconds),
          "≤ 5 s",
          seconds <= 5,
          "the first race after a start");
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException("an action of the race has failed", e);
    }
  }

  private static String raceAction(HttpClient http, Server server, int number)
      throws IOException, InterruptedException {
    String action = "{'SweepId':1,'ActionNumber':" + number + "}";
    String tag =
        post(http, server, DynamoClient.ADMIN + "BeginAction", action, "")
            .replaceAll("[^0-9.]", "");
    for (int i = 0; i < 4; i++) {
      post(
          http,
          server,
          "DynamoDB_20120810.PutItem",
          "{'TableName':'orders','Item':{'p':{'S':'one'}}}",
          tag);
    }
    return post(http, server, DynamoClient.ADMIN + "EndAction", action, "");
  }

  /// The other clients cannot add the header of a race.
  private static String post(HttpClient http, Server server, String target, String body, String tag)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port()))
            .headers(
                "Content-Type",
                "application/x-amz-json-1.0",
                "X-Amz-Target",
                target,
                "X-Evenkeel-Action",
                tag)
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  /// Compares the servers' CPU time in alternating rounds, with one request at a time as in a test.
  private static Figure recording(Plan plan, Path init) throws IOException, BenchFailure {
    String tables = "--init=" + init;
    try (Server with = Server.start(plan, "recorded", List.of("--in-memory", tables));
        Server without =
            Server.start(
                plan, "unrecorded", List.of("--in-memory", tables, "--test-controls=false"))) {
      double[] percents = new double[RECORDING_ROUNDS];
      for (int round = 0; round < percents.length; round++) {
        percents[round] = 100.0 * cpuNanos(with) / cpuNanos(without) - 100;
      }
      return new Figure(
          "CPU time that recording adds to an in-memory server",
          Text.of("%.0f%%", Median.of(percents)),
          "≤ 10%",
          Median.of(percents) <= 10,
          "PutItem and GetItem, without the JIT compiler's time; range " + Text.range(percents));
    }
  }

  private static long cpuNanos(Server server) throws IOException {
    SignedClient client = client(server, "any");
    long before = server.process().cpuNanos() - server.process().compilerNanos();
    for (int i = 0; i < RECORDING_PAIRS; i++) {
      String key = "{'p':{'S':'" + i % 100 + "'}}";
      client.send("PutItem", "{'TableName':'orders','Item':" + key + "}");
      client.send("GetItem", "{'TableName':'orders','Key':" + key + "}");
    }
    return server.process().cpuNanos() - server.process().compilerNanos() - before;
  }

  private static List<Figure> isolation(Plan plan, Path init) throws IOException, BenchFailure {
    List<String> flags =
        List.of("--in-memory", "--init", init.toString(), "--isolated-databases=" + DATABASES);
    try (Server server = Server.start(plan, "isolated", flags)) {
      long resident = server.process().residentBytes();
      double[] millis = new double[DATABASES - 1];
      for (int i = 0; i < millis.length; i++) {
        SignedClient client = client(server, "key" + i);
        long start = System.nanoTime();
        client.send("Scan", "{'TableName':'orders'}");
        millis[i] = (System.nanoTime() - start) / 1e6;
      }
      double residentEach = (server.process().residentBytes() - resident) / 1e6 / millis.length;
      return List.of(
          new Figure(
              "first request to an isolated database with one table",
              Text.of("%.0f ms", Median.of(millis)),
              "≤ 200 ms",
              Median.of(millis) <= 200,
              "range " + Text.range(millis)),
          new Figure(
              "resident memory of each isolated database",
              Text.of("%.1f MB", residentEach),
              "≤ 10 MB",
              residentEach <= 10,
              "the mean of " + millis.length + ", straight after they opened"));
    }
  }
}
