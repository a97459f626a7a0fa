package dev.evenkeel.suite;

import dev.evenkeel.tools.bench.BenchFailure;
import dev.evenkeel.tools.bench.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Estimates how many cores a node could use. The nodes of a secure cluster size their thread pools
/// for 16 cores, and the thread with the largest share of a node's CPU time is the first limit.
final class SerialShare {
  private static final String OPTIONS = "EVENKEEL_JAVA_OPTIONS=-XX:ActiveProcessorCount=16";
  private static final int NODES = 3;
  private static final int PARTITIONS = 64;
  private static final int FEW_CONNECTIONS = 32;
  private static final int MANY_CONNECTIONS = 256;
  private static final double SHARE_MAX = 0.1;
  private static final String LOG_WRITER = "log-writer";

  private SerialShare() {}

  /// One thread's share of its node's CPU time.
  private record Share(String thread, double share) {}

  static List<Figure> measure(Plan plan) throws IOException, BenchFailure {
    try (SecureCluster cluster = new SecureCluster(plan, "cores", NODES, PARTITIONS, OPTIONS)) {
      cluster.load(1, Workload.LOAD).withConnections(4).prepare();
      Duration length = plan.round().multipliedBy(plan.rounds());
      shares(cluster, Workload.A, 2, plan.warmup().multipliedBy(6));
      List<Share> reads = shares(cluster, Workload.GET, MANY_CONNECTIONS, length);
      List<Share> few = shares(cluster, Workload.WRITE_ONLY, FEW_CONNECTIONS, length);
      List<Share> many = shares(cluster, Workload.WRITE_ONLY, MANY_CONNECTIONS, length);
      double writerBefore = largest(few, LOG_WRITER::equals).share;
      double writerAfter = largest(many, LOG_WRITER::equals).share;
      return List.of(
          figure("GetItem", reads),
          figure("PutItem on " + FEW_CONNECTIONS + " connections per node", few),
          figure("PutItem on " + MANY_CONNECTIONS + " connections per node", many),
          new Figure(
              "share of the log writer as its batches grow",
              Text.of("%.1f %%, then %.1f %%", 100 * writerBefore, 100 * writerAfter),
              "falls",
              writerAfter < writerBefore,
              Text.of("%d, then %d connections per node", FEW_CONNECTIONS, MANY_CONNECTIONS)));
    }
  }

  private static Figure figure(String load, List<Share> shares) {
    Share largest = largest(shares, thread -> !thread.equals(LOG_WRITER));
    return new Figure(
        "largest share of one thread in a node's CPU time, " + load,
        Text.of("%.1f %%", 100 * largest.share),
        Text.of("≤ %.0f %%", 100 * SHARE_MAX),
        largest.share <= SHARE_MAX,
        largest.thread + "; without the compilers and the log writer");
  }

  private static Share largest(List<Share> shares, Predicate<String> threads) {
    return shares.stream()
        .filter(each -> threads.test(each.thread))
        .max(Comparator.comparingDouble(Share::share))
        .orElseThrow();
  }

  /// Sends requests to all nodes at once, and returns the shares of all their threads.
  private static List<Share> shares(
      SecureCluster cluster, Workload workload, int connections, Duration length)
      throws IOException {
    // The TLS handshakes are not measured.
    Duration connecting = Duration.ofMillis(20L * connections);
    List<Map<ChildProcess.Task, Long>> before = new ArrayList<>();
    Concurrently.run(
        0,
        NODES + 1,
        node -> {
          if (node > 0) {
            cluster.load(node, workload).withConnections(connections).run(length.plus(connecting));
          } else {
            Traffic.pause(connecting);
            for (ChildProcess process : cluster.processes()) {
              before.add(process.threadNanos());
            }
          }
        });
    List<Share> shares = new ArrayList<>();
    for (int node = 0; node < NODES; node++) {
      Map<ChildProcess.Task, Long> start = before.get(node);
      Map<ChildProcess.Task, Long> used = cluster.processes().get(node).threadNanos();
      used.keySet().removeIf(ChildProcess.Task::isCompiler);
      used.replaceAll((thread, nanos) -> nanos - start.getOrDefault(thread, 0L));
      double total = used.values().stream().mapToLong(Long::longValue).sum();
      used.forEach((thread, nanos) -> shares.add(new Share(thread.name(), nanos / total)));
    }
    return shares;
  }
}
