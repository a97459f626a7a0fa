package dev.evenkeel.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Runs clients, each on its own thread, until they are stopped.
final class ClientThreads {
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final Duration pause;
  private volatile boolean stopped;

  ClientThreads() {
    this(Duration.ZERO);
  }

  /// @param pause how long a client waits before each operation
  ClientThreads(Duration pause) {
    this.pause = pause;
  }

  /// @param client must return soon after [#isStopped] becomes true; any exception fails the test
  void start(String name, Runnable client) {
    threads.add(
        Thread.ofPlatform()
            .name(name)
            .daemon()
            .uncaughtExceptionHandler((_, failure) -> failures.add(failure))
            .start(client));
  }

  boolean isStopped() {
    return stopped;
  }

  /// Waits until a client's next operation is due. Returns false if the client must stop.
  boolean awaitTurn() {
    Await.sleep(pause);
    return !stopped;
  }

  /// Stops all clients and waits for them to finish.
  void stop() throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    if (!failures.isEmpty()) {
      throw new AssertionError("a client failed: " + failures.peek(), failures.peek());
    }
  }
}
