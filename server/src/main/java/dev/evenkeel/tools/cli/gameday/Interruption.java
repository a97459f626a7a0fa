package dev.evenkeel.tools.cli.gameday;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Delays the exit after SIGINT or SIGTERM until the game day has cleaned up and written its
/// report.
final class Interruption implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CountDownLatch closed = new CountDownLatch(1);

  /// @param action runs on another thread when a signal arrives
  void onSignal(Runnable action) {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> await(action), "shutdown"));
  }

  private void await(Runnable action) {
    action.run();
    try {
      var _ = closed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
