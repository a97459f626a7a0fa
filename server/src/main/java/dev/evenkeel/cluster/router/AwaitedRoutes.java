package dev.evenkeel.cluster.router;

import dev.evenkeel.platform.environment.Tasks;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Holds requests that are waiting for their group's route. Thread-safe.
final class AwaitedRoutes {
  /// After this long, a request searches for the leader without a route.
  private static final Duration WAIT_MAX = Duration.ofMillis(100);

  private final Tasks tasks;
  private final Duration waitMax;

  /// A queue is modified only inside the map's `compute`. The thread that removes a queue runs its
  /// requests.
  private final Map<Long, Queue<Runnable>> waiting = new ConcurrentHashMap<>();

  AwaitedRoutes(Tasks tasks, Duration zoneRoundTrip) {
    this.waitMax = WAIT_MAX.plus(zoneRoundTrip);
    this.tasks = tasks;
  }

  /// @param request runs exactly once: on [#release], or when the group's oldest request times out
  void add(long group, Runnable request) {
    Queue<Runnable> queue =
        waiting.compute(
            group,
            (_, before) -> {
              Queue<Runnable> all = before == null ? new ArrayDeque<>() : before;
              all.add(request);
              return all;
            });
    tasks.after(
        waitMax,
        () -> {
          if (waiting.remove(group, queue)) {
            queue.forEach(Runnable::run);
          }
        });
  }

  boolean contains(long group) {
    return !waiting.isEmpty() && waiting.containsKey(group);
  }

  void release(long group) {
    @Nullable Queue<Runnable> queue = waiting.remove(group);
    if (queue != null) {
      queue.forEach(Runnable::run);
    }
  }
}
