package dev.evenkeel.control.autoadmin.balance;

import dev.evenkeel.cluster.memds.PartitionMap;
import dev.evenkeel.cluster.message.Route;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.Queue;
import org.HdrHistogram.Histogram;

/// Models a MemDS server at scale. It processes one change at a time, and each change takes as much
/// virtual time as it takes real CPU time.
final class MapServer {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final PartitionMap map = new PartitionMap();
  private final VirtualTime time;

  /// Delays from a change until a server has applied it.
  private final Histogram delays;

  private final Queue<Update> waiting = new ArrayDeque<>();
  private boolean isBusy;

  private record Update(Route route, long since) {}

  MapServer(VirtualTime time, Histogram delays) {
    this.time = time;
    this.delays = delays;
  }

  PartitionMap map() {
    return map;
  }

  /// Queues a route change that took effect at `since`.
  void receive(Route route, long since) {
    waiting.add(new Update(route, since));
    if (!isBusy) {
      next();
    }
  }

  private void next() {
    Update update = waiting.poll();
    isBusy = update != null;
    if (update == null) {
      return;
    }
    long startedAt = THREADS.getCurrentThreadCpuTime();
    map.learn(update.route);
    time.after(
        THREADS.getCurrentThreadCpuTime() - startedAt,
        () -> {
          delays.recordValue(time.now() - update.since);
          next();
        });
  }
}
