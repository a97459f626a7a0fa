package dev.evenkeel.suite;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Light traffic on another table of a secure cluster, whose latency shows what a job costs its
/// neighbors.
final class QuietTable implements AutoCloseable {
  private static final int RATE = 100;
  private static final int ITEMS = 1_000;

  /// The requests of half a second are left out together.
  private static final int WINDOW = RATE / 2;

  /// Three compilers share the cores with the requests.
  private static final Duration WARM_UP = Duration.ofSeconds(45);

  private final Traffic traffic;
  private final ControlProcess control;
  private final int first;

  /// @param p99 in milliseconds, without the windows in which the control process stalled
  /// @param p99OfAll with those windows
  /// @param timeline the p99 of every two seconds
  record Result(double p99, double p99OfAll, int windows, int windowsLeftOut, String timeline) {}

  /// Starts the traffic. The measurement begins when this returns.
  QuietTable(SecureCluster cluster, ControlProcess control) throws IOException {
    this.control = control;
    traffic = traffic(cluster, RATE);
    Traffic.pause(Duration.ofSeconds(2));
    first = traffic.position();
  }

  static void warmUp(SecureCluster cluster) throws IOException {
    try (Traffic _ = traffic(cluster, 15 * RATE)) {
      Traffic.pause(WARM_UP);
    }
    try (Traffic _ = traffic(cluster, RATE)) {
      Traffic.pause(Duration.ofSeconds(8));
    }
  }

  /// Returns the latency of the requests so far.
  Result result() throws IOException {
    int last = traffic.position();
    Latencies all = traffic.between(first, last);
    List<ControlProcess.Stall> stalls = control.stalls();
    List<Latencies> kept = new ArrayList<>();
    for (int from = first; from < last; from += WINDOW) {
      int to = Math.min(from + WINDOW, last);
      long start = traffic.due(from);
      long end = traffic.due(to);
      if (stalls.stream().noneMatch(stall -> stall.overlaps(start, end))) {
        kept.add(traffic.between(from, to));
      }
    }
    int windows = Math.ceilDiv(last - first, WINDOW);
    return new Result(
        (kept.isEmpty() ? all : Latencies.of(kept)).percentile(99),
        all.percentile(99),
        windows,
        kept.isEmpty() ? 0 : windows - kept.size(),
        all.timeline(2 * RATE, 99));
  }

  /// Reads and writes through the nodes that are never replaced.
  private static Traffic traffic(SecureCluster cluster, int rate) throws IOException {
    List<SignedClient> nodes =
        List.of(cluster.client(1, Duration.ZERO), cluster.client(2, Duration.ZERO));
    Map<Client, SignedClient> clients = new ConcurrentHashMap<>();
    return new Traffic(
        _ -> 0,
        4,
        rate,
        (thread, step) -> {
          SignedClient client =
              clients.computeIfAbsent(
                  thread,
                  _ ->
                      new SignedClient(
                          nodes.get(step % 2).client().withRetryTimeout(Duration.ofSeconds(10))));
          int number = Requests.random(ITEMS);
          if (step % 2 == 0) {
            client.call("GetItem", Requests.get(Testbed.QUIET, Requests.key(number)));
          } else {
            client.call("PutItem", Requests.put(Testbed.QUIET, Requests.item(number)));
          }
        });
  }

  @Override
  public void close() {
    traffic.close();
  }
}
