package dev.evenkeel.simulation;

import dev.evenkeel.platform.environment.LongStep;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/// Runs tasks one at a time in submission order, each as a simulator event. Where the environment
/// allows inline execution, an idle executor randomly runs a task immediately.
final class SimulatedExecutor implements Executor {
  private static final long DELAY_NANOS = 20_000;
  private static final long HICCUP_NANOS = 5_000_000;
  private static final int HICCUP_ONE_IN = 500;

  private final Incarnation incarnation;
  private final String name;
  private final RandomGenerator random;
  private final boolean mayRunInline;
  private final Queue<Runnable> waiting = new ArrayDeque<>();
  private boolean running;

  SimulatedExecutor(
      Incarnation incarnation, String name, RandomGenerator random, boolean mayRunInline) {
    this.incarnation = incarnation;
    this.name = name;
    this.random = random;
    this.mayRunInline = mayRunInline;
  }

  @Override
  public void execute(Runnable task) {
    if (mayRunInline
        && !(task instanceof LongStep)
        && !running
        && waiting.isEmpty()
        && random.nextBoolean()) {
      run(task);
      if (!waiting.isEmpty()) {
        schedule();
      }
      return;
    }
    waiting.add(task);
    if (!running && waiting.size() == 1) {
      schedule();
    }
  }

  private void schedule() {
    incarnation.after(delay(random), name, this::runNext);
  }

  private void runNext() {
    run(waiting.remove());
    if (!waiting.isEmpty()) {
      schedule();
    }
  }

  private void run(Runnable task) {
    running = true;
    try {
      task.run();
    } finally {
      running = false;
    }
  }

  /// Returns a random scheduling delay, which is usually short and occasionally long.
  static long delay(RandomGenerator random) {
    return random.nextLong(random.nextInt(HICCUP_ONE_IN) == 0 ? HICCUP_NANOS : DELAY_NANOS);
  }
}
