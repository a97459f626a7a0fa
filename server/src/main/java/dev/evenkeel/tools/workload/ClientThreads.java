package dev.evenkeel.tools.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs clients, each on its own thread, until they are stopped.
public final class ClientThreads {
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
  private final Supplier<Duration> pause;
  private volatile boolean stopped;

  /// One step of a client.
  @FunctionalInterface
  public interface Step {
    void run() throws Exception;
  }

  /// @param pause how long a client waits before each step
  public ClientThreads(Duration pause) {
    this(() -> pause);
  }

  ClientThreads(Supplier<Duration> pause) {
    this.pause = pause;
  }

  /// Repeats a step. Any exception ends that client, and is thrown by [#check].
  public void repeat(String name, Step step) {
    threads.add(Thread.ofPlatform().name(name).daemon().start(() -> run(step)));
  }

  private void run(Step step) {
    try {
      while (!stopped) {
        // Without jitter, the clients would send their requests in bursts.
        Thread.sleep(
            Duration.ofNanos(ThreadLocalRandom.current().nextLong(2 * pause.get().toNanos() + 1)));
        step.run();
      }
    } catch (InterruptedException _) {
      // The clients were abandoned.
    } catch (RuntimeException e) {
      failures.add(e);
    } catch (Exception | AssertionError e) {
      failures.add(new IllegalStateException("a client failed: " + e, e));
    }
  }

  /// @throws Violation if a client has found one
  public void check() {
    @Nullable RuntimeException failure = failures.peek();
    if (failure != null) {
      throw failure;
    }
  }

  /// Waits until every client has finished its step, then calls [#check].
  public void stop() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    check();
  }

  /// Stops the clients without waiting. Their observations can no longer be verified.
  public void abandon() {
    stopped = true;
    threads.forEach(Thread::interrupt);
  }
}
