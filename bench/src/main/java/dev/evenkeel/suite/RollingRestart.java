package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Measures the quiet table while the nodes restart in turn, as the manual describes.
///
/// Clients leave a node when it gets SIGTERM, and return as soon as it is ready. The node has the
/// last core to itself, as it would have its own machine. It also has that core in the steady
/// window.
final class RollingRestart {
  private static final String ADMIN = "EvenkeelAdmin_1.";
  private static final int CORES = Runtime.getRuntime().availableProcessors();
  private static final String OWN_CORE = Integer.toString(CORES - 1);

  /// How long a window continues after the node has become a leader again.
  private static final Duration AS_LEADER = Duration.ofSeconds(5);

  private final Testbed bed;
  private final List<Server> nodes;

  RollingRestart(Testbed bed) {
    this.bed = bed;
    this.nodes = bed.nodes().all();
  }

  List<Figure> measure() throws IOException, BenchFailure {
    WindowPairs pairs = new WindowPairs();
    Delays delays = new Delays(nodes);
    List<String> details = new ArrayList<>();
    try (Traffic quiet = bed.quietTraffic()) {
      for (int round = 0; round < Math.max(nodes.size(), bed.plan().rounds() - 1); round++) {
        int node = round % nodes.size() + 1;
        pinAll("0-" + Math.max(0, CORES - 2));
        pin(nodes.get(node - 1).process().pid(), OWN_CORE);
        Tables.awaitSlowly(
            bed.server(),
            ADMIN + "DescribeSafeToStop",
            "{\"Node\":" + node + "}",
            text -> text.contains("\"safe\":true"));
        Latencies steady = quiet.window(bed.plan().round().multipliedBy(3));
        delays.startWindow();
        int from = quiet.position();
        details.add(restart(node));
        Latencies during = quiet.between(from, quiet.position());
        delays.endWindow();
        pairs.add(steady, during);
        System.err.println("bench: p99 of each second: " + during.timeline(Testbed.RATE, 99));
      }
    } finally {
      pinAll("0-" + OWN_CORE);
    }
    return List.of(
        pairs
            .figure(
                "Rolling restart",
                0,
                2,
                "stopped/ready/leading after " + String.join(", ", details))
            .with(delays.summary()));
  }

  /// Returns the times from SIGTERM to each stage.
  private String restart(int node) throws IOException, BenchFailure {
    long from = System.nanoTime();
    Server other = nodes.get(node % nodes.size());
    bed.direct(node, other);
    nodes.get(node - 1).close();
    long stopped = System.nanoTime();
    // The node keeps the thread pools and limits of its first start.
    String options =
        System.getenv().getOrDefault("EVENKEEL_JAVA_OPTIONS", "")
            + " -XX:ActiveProcessorCount="
            + CORES;
    Server server =
        bed.nodes()
            .relaunch(
                node,
                List.of("env", "EVENKEEL_JAVA_OPTIONS=" + options, "taskset", "-c", OWN_CORE));
    server.awaitReady();
    long ready = System.nanoTime();
    bed.direct(node, server);
    Tables.awaitSlowly(
        other,
        ADMIN + "ListPartitions",
        Tables.named(Testbed.QUIET),
        text -> text.contains("\"leader\":" + node));
    long leading = System.nanoTime();
    Traffic.pause(AS_LEADER);
    return Text.of(
        "%.1f/%.1f/%.1f s", (stopped - from) / 1e9, (ready - from) / 1e9, (leading - from) / 1e9);
  }

  private void pinAll(String cores) throws IOException, BenchFailure {
    pin(ProcessHandle.current().pid(), cores);
    for (Server server : nodes) {
      pin(server.process().pid(), cores);
    }
  }

  private void pin(long pid, String cores) throws IOException, BenchFailure {
    ChildProcess.run(
        List.of("taskset", "-a", "-c", "-p", cores, Long.toString(pid)),
        bed.plan().work().resolve("taskset.log"));
  }
}
