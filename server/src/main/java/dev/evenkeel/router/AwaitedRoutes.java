package dev.evenkeel.router;

import dev.evenkeel.environment.Tasks;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Requests that wait for the route of their group. Any thread.
final class AwaitedRoutes {
  /// After that a request looks for the leader itself.
  private static final Duration WAIT_MAX = Duration.ofMillis(100);

  private final Tasks tasks;

  /// A queue changes only inside the map's `compute`, and is run by whoever removes it.
  private final Map<Long, Queue<Runnable>> waiting = new ConcurrentHashMap<>();

  AwaitedRoutes(Tasks tasks) {
    this.tasks = tasks;
  }

  /// @param request run exactly once: at [#release], or when the first of its group has waited too
  ///   long
  void add(long group, Runnable request) {
    Queue<Runnable> together =
        waiting.compute(
            group,
            (_, before) -> {
              Queue<Runnable> all = before == null ? new ArrayDeque<>() : before;
              all.add(request);
              return all;
            });
    tasks.after(
        WAIT_MAX,
        () -> {
          if (waiting.remove(group, together)) {
            together.forEach(Runnable::run);
          }
        });
  }

  boolean contains(long group) {
    return !waiting.isEmpty() && waiting.containsKey(group);
  }

  void release(long group) {
    @Nullable Queue<Runnable> together = waiting.remove(group);
    if (together != null) {
      together.forEach(Runnable::run);
    }
  }
}
