package dev.evenkeel.autoadmin;

import dev.evenkeel.memds.PartitionMap;
import dev.evenkeel.message.Route;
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

  private final Queue<News> waiting = new ArrayDeque<>();
  private boolean isBusy;

  private record News(Route route, long since) {}

  MapServer(VirtualTime time, Histogram delays) {
    this.time = time;
    this.delays = delays;
  }

  PartitionMap map() {
    return map;
  }

  /// Queues a route change that took effect at `since`.
  void hear(Route route, long since) {
    waiting.add(new News(route, since));
    if (!isBusy) {
      next();
    }
  }

  private void next() {
    News news = waiting.poll();
    isBusy = news != null;
    if (news == null) {
      return;
    }
    long begun = THREADS.getCurrentThreadCpuTime();
    map.learn(news.route);
    time.after(
        THREADS.getCurrentThreadCpuTime() - begun,
        () -> {
          delays.recordValue(time.now() - news.since);
          next();
        });
  }
}
