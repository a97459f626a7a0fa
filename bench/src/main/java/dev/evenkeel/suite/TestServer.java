package dev.evenkeel.suite;

import dev.evenkeel.kit.NewTable;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures what a test suite waits for with a server in memory: tables, resets, starts and CLI
/// commands.
final class TestServer {
  private static final List<String> IN_MEMORY = List.of("--in-memory");
  private static final int CYCLES = 40;
  private static final int INITIAL_TABLES = 10;
  private static final int ITEMS = 10;

  private static final String NAME = "{\"TableName\":\"cycled\"";

  private TestServer() {}

  private interface Step {
    void run() throws IOException, BenchFailure;
  }

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    List<Figure> figures = new ArrayList<>(tables(plan));
    figures.add(reset(plan));
    figures.addAll(TestStates.measure(plan));
    figures.addAll(commands(plan));
    return figures;
  }

  private static List<Figure> tables(Plan plan) throws IOException, BenchFailure {
    int port = Probe.freePort();
    try (ChildProcess _ = Peer.start(plan, port, List.of());
        Server server = Server.start(plan, "cycled", IN_MEMORY);
        Client theirs = new Client(() -> port);
        Client ours = new Client(server::port)) {
      double[] peer = new double[Plan.PAIRS];
      double[] plain = new double[Plan.PAIRS];
      double[] recoverable = new double[Plan.PAIRS];
      for (int pair = 0; pair < Plan.PAIRS; pair++) {
        peer[pair] = Median.of(millis(CYCLES, () -> cycle(theirs, ITEMS, false)));
        plain[pair] = Median.of(millis(CYCLES, () -> cycle(ours, ITEMS, false)));
      }
      for (int round = 0; round < Plan.PAIRS; round++) {
        recoverable[round] = Median.of(millis(CYCLES / 10, () -> cycle(ours, ITEMS, true)));
      }
      double ratio = Median.ofRatios(plain, peer);
      double withRecovery = Median.of(recoverable) / Median.of(peer);
      return List.of(
          new Figure(
              "create a table with two indexes, write and delete it, against Dynoxide",
              Text.of("%.2f ×", ratio),
              "≤ 1.5 ×",
              ratio <= 1.5,
              Text.of(
                  "%s; %.1f ms against %.1f",
                  Median.spread(plain, peer), Median.of(plain), Median.of(peer))),
          new Figure(
              "the same with point-in-time recovery, against Dynoxide without it",
              Text.of("%.2f ×", withRecovery),
              "≤ 1.5 ×",
              withRecovery <= 1.5,
              Text.of("%.1f ms, range %s", Median.of(recoverable), Text.range(recoverable))));
    }
  }

  static void cycle(Client client, int items, boolean isRecoverable) throws IOException {
    client.call("CreateTable", table("cycled"));
    do {
      client.call("DescribeTable", NAME + "}");
    } while (!client.body().contains("\"TableStatus\":\"ACTIVE\""));
    if (isRecoverable) {
      client.call(
          "UpdateContinuousBackups",
          NAME + ",\"PointInTimeRecoverySpecification\":{\"PointInTimeRecoveryEnabled\":true}}");
    }
    for (int i = 0; i < items; i++) {
      client.call("PutItem", NAME + ",\"Item\":" + item(i) + "}");
    }
    client.call("DeleteTable", NAME + "}");
    do {
      client.call("ListTables", "{}");
    } while (client.body().contains("cycled"));
  }

  private static String item(int number) {
    return "{\"p\":{\"S\":\"#\"},\"a\":{\"S\":\"#\"},\"b\":{\"S\":\"#\"}}"
        .replace("#", "item-" + number);
  }

  private static Figure reset(Plan plan) throws IOException, BenchFailure {
    Path init = Files.createDirectories(plan.work().resolve("data/init"));
    for (int i = 0; i < INITIAL_TABLES; i++) {
      Files.writeString(init.resolve("table" + i + ".json"), table("table" + i));
      Files.writeString(
          init.resolve("table" + i + ".jsonl"),
          IntStream.range(0, ITEMS).mapToObj(TestServer::item).collect(Collectors.joining("\n")));
    }
    try (Server server =
        Server.start(plan, "reset", List.of("--in-memory", "--init", init.toString()))) {
      double[] times = millis(100, () -> server.call("EvenkeelAdmin_1.Reset", "{}"));
      return new Figure(
          "reset of ten tables, each with two indexes and ten items",
          Text.of("%.0f ms", Median.of(times)),
          "≤ 50 ms",
          Median.of(times) <= 50,
          "the first 100 after a start, range " + Text.range(times));
    }
  }

  private static List<Figure> commands(Plan plan) throws IOException, BenchFailure {
    double[] starts = new double[plan.starts()];
    double[] commands = new double[plan.starts()];
    for (int i = 0; i < plan.starts(); i++) {
      try (Server server = Server.start(plan, "in-memory", IN_MEMORY)) {
        starts[i] = server.timeToFirstResponse().toMillis();
        List<String> command =
            List.of(
                plan.root().resolve("evenkeel").toString(),
                "tables",
                "--endpoint=http://127.0.0.1:" + server.port());
        // The first commands compete with the server's compilers.
        commands[i] = millis(3, () -> ChildProcess.run(command, plan.work().resolve("cli.log")))[2];
      }
    }
    return List.of(
        Figure.note(
            "first successful request after exec, in memory",
            Text.of("%.0f ms", Median.of(starts)),
            "range " + Text.range(starts)),
        Figure.note(
            "evenkeel tables",
            Text.of("%.0f ms", Median.of(commands)),
            "range " + Text.range(commands)));
  }

  private static double[] millis(int times, Step step) throws IOException, BenchFailure {
    double[] millis = new double[times];
    for (int i = 0; i < times; i++) {
      long start = System.nanoTime();
      step.run();
      millis[i] = (System.nanoTime() - start) / 1e6;
    }
    return millis;
  }

  private static String table(String name) {
    return NewTable.of(name, "p:S")
        .global("by-a", "a:S", "ALL")
        .global("by-b", "b:S", "ALL")
        .json();
  }
}
