package dev.evenkeel.suite;

import dev.evenkeel.suite.Workpiece.Setup;
import dev.evenkeel.suite.Workpiece.Subject;
import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// What a test suite and the web console wait for, in the [Survey].
final class SurveyedTools {
  private static final int TESTS = 10;
  private static final String RESET = "EvenkeelAdmin_1.Reset";

  private static final String NODE =
      "require('%s/clients/npm/src').start().then(async (server) => { for (let i = 0; i < %d; i++) await server.reset(); await server.stop(); })";

  private static final String PYTHON =
      "import sys; sys.path.insert(0, '%s/clients/python'); import evenkeel; server = evenkeel.start(); [server.reset() for _ in range(%d)]";

  private SurveyedTools() {}

  static List<Workpiece> inMemory() {
    return List.of(
        Workpiece.besidePeer(
            "create a table with two indexes, write 10 items and delete it, in memory",
            (subject, _, scale) -> {
              Client client = new Client(subject.server()::port);
              return Workpiece.repeated(subject, () -> TestServer.cycle(client, 10 * scale, false));
            }),
        plugin("Node.js", List.of("node", "--eval"), NODE),
        plugin("Python", List.of("python3", "-B", "-c"), PYTHON));
  }

  private static Workpiece plugin(String language, List<String> interpreter, String script) {
    Setup work =
        (subject, _, scale) -> {
          Plan plan = subject.plan();
          List<String> command =
              new ArrayList<>(
                  List.of("env", "EVENKEEL_PROGRAM=" + plan.root().resolve("evenkeel")));
          command.addAll(interpreter);
          command.add(Text.of(script, plan.root(), TESTS * scale));
          return () ->
              Workpiece.millis(() -> ChildProcess.run(command, plan.work().resolve("plugin.log")));
        };
    return new Workpiece(
        "start and 10 resets from " + language,
        work,
        "the command and plain requests",
        SurveyedTools::startAndReset);
  }

  private static Workpiece.Trial startAndReset(Subject subject, String name, int scale) {
    return () ->
        Workpiece.millis(() -> {
          Server server = Server.start(subject.plan(), name, List.of("--in-memory"));
          try {
            for (int i = 0; i < TESTS * scale; i++) {
              server.call(RESET, "{}");
            }
          } finally {
            server.process().kill();
          }
        });
  }

  /// The requests behind the pages that grow with the cluster. `console/measure.js` adds the
  /// browser.
  static List<Workpiece> console() {
    List<Workpiece> pages = new ArrayList<>();
    for (String operation :
        List.of("DescribeHealth", "ListNodes", "DescribeActivity", "ListJobs", "DescribeScrub")) {
      pages.add(
          new Workpiece(
              "the console's " + operation + " with 100 tables",
              withTables("EvenkeelAdmin_1." + operation),
              "ListTables",
              withTables("ListTables")));
    }
    return pages;
  }

  private static Setup withTables(String operation) {
    return (subject, _, scale) -> {
      grow(subject.server(), 100 * scale);
      return SurveyedRequests.repeat(subject, operation, "{}");
    };
  }

  /// The survey times all small inputs first, so the number of tables only grows.
  private static void grow(Server server, int count) throws IOException, BenchFailure {
    for (int i = count - 1; i >= 0; i--) {
      byte[] response =
          Probe.exchange(server.port(), "CreateTable", Requests.table("listed" + i, false));
      if (new String(response, StandardCharsets.UTF_8).contains("ResourceInUseException")) {
        break;
      }
    }
    Tables.awaitActive(server, "listed" + (count - 1));
    Tables.awaitIdle(server);
  }
}
