package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.client.Credentials;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Target;
import dev.evenkeel.tools.client.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Measures the fault sweep and isolated databases, which both start many times from one state.
final class TestStates {
  private static final int RUNS = 50;
  private static final int DATABASES = 32;
  private static final String TABLE =
      NewTable.of("orders", "p:S").global("by-a", "a:S", "ALL").json();

  private TestStates() {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    Path init = Files.createDirectories(plan.work().resolve("data/states"));
    Files.writeString(init.resolve("orders.json"), TABLE);
    Files.writeString(init.resolve("orders.csv"), "p,a\nfirst,one\nsecond,two\n");
    List<Figure> figures = new ArrayList<>(List.of(sweep(plan, init)));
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
      if (!step.contains("passed: " + RUNS + " runs")) {
        throw new BenchFailure("the sweep ended with %s", step);
      }
      return new Figure(
          "fault sweep of 50 runs, each with 20 requests",
          Text.of("%.1f s", seconds),
          "≤ 15 s",
          seconds <= 15,
          "the first sweep after a start, with the client's retries");
    }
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
