package dev.evenkeel.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// One client's sessions with all nodes of a cluster. The client prefers its own node, so a paused
/// node blocks only its own clients.
final class Sessions implements AutoCloseable {
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(2);

  private final List<Session> nodes = new ArrayList<>();
  private int current;

  /// @param first selects the client's own node, modulo the number of nodes
  Sessions(RegionProcesses region, int first) {
    for (int i = 0; i < region.processes(); i++) {
      int node = (first + i) % region.processes();
      nodes.add(new Session(() -> region.connect(node)));
    }
  }

  /// Sessions with a single process.
  Sessions(ServerProcess process) {
    nodes.add(new Session(process::connect));
  }

  /// Returns an open session, waiting while no node accepts connections.
  Session open() {
    long startNanos = System.nanoTime();
    while (!nodes.get(current).isOpen()) {
      if (System.nanoTime() - startNanos > CONNECT_TIMEOUT.toNanos()) {
        throw new AssertionError("no node took a request for " + CONNECT_TIMEOUT);
      }
      next();
    }
    return nodes.get(current);
  }

  /// Switches back to the client's own node.
  void home() {
    current = 0;
  }

  /// Waits briefly before a retry on the same node.
  void backOff() {
    Await.sleep(RETRY_DELAY);
  }

  /// Switches to the next node and waits briefly.
  void next() {
    current = (current + 1) % nodes.size();
    Await.sleep(RETRY_DELAY);
  }

  @Override
  public void close() {
    nodes.forEach(Session::close);
  }
}
