package dev.evenkeel.tools.cli.server;

import dev.evenkeel.config.ExitCodes;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shuts the node down gracefully when the process receives a termination signal.
final class ShutdownHook {
  /// Longer than the steps' own timeouts together: 1.5 s for leadership, 4 s for requests and 10 s
  /// for the archive. The process must exit within 20 seconds.
  private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(19);

  private static final Duration SAFETY_POLL_INTERVAL = Duration.ofMillis(500);

  /// The process must have exited before its permission to stop expires.
  private static final Duration EXTENSION_MAX =
      Launcher.STOP_PERMIT.minus(SHUTDOWN_TIMEOUT).minusSeconds(10);

  private final PrintStream err;

  /// Delays the shutdown, and returns the part of the allowed delay that it has not used.
  private volatile Supplier<Duration> delay = () -> Duration.ZERO;

  /// The action that stops the node; null if there is no node or it has stopped on its own.
  private volatile @Nullable Runnable stop;

  private ShutdownHook(PrintStream err) {
    this.err = err;
  }

  /// Installs a hook so that SIGINT and SIGTERM stop the registered node and exit with status 0. A
  /// node that does not stop in time is abandoned as in a crash, which loses no acknowledged
  /// writes.
  static ShutdownHook onSignal(PrintStream err) {
    ShutdownHook shutdown = new ShutdownHook(err);
    Runtime.getRuntime().addShutdownHook(new Thread(shutdown::run, "shutdown"));
    return shutdown;
  }

  /// Registers the action that stops the node.
  void arm(Runnable newStop) {
    stop = newStop;
  }

  /// Delays the shutdown for up to `limit`, while `objection` returns a reason. The time that
  /// remains is added to the shutdown's own timeout, up to [#EXTENSION_MAX].
  void delayWhile(Supplier<Optional<String>> objection, Duration limit) {
    delay = () -> awaitSafety(objection, limit);
  }

  private Duration awaitSafety(Supplier<Optional<String>> objection, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    Optional<String> reason = objection.get();
    reason.ifPresent(text ->
        err.println(
            "evenkeel: delaying the shutdown for up to " + limit.toSeconds() + " s: " + text));
    while (reason.isPresent() && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(SAFETY_POLL_INTERVAL.toNanos());
      reason = objection.get();
    }
    reason.ifPresent(
        text -> err.println("evenkeel: shutting down although it is not safe: " + text));
    return Duration.ofNanos(Math.clamp(deadline - System.nanoTime(), 0, EXTENSION_MAX.toNanos()));
  }

  /// Unregisters a node that has stopped on its own, so that the process exits with its command's
  /// status.
  void disarm() {
    stop = null;
  }

  private void run() {
    Runnable action = stop;
    if (action == null) {
      return;
    }
    Duration timeout = SHUTDOWN_TIMEOUT;
    try {
      timeout = timeout.plus(delay.get());
    } catch (RuntimeException e) {
      err.println("evenkeel: cannot check whether stopping is safe: " + e.getMessage());
    }
    Thread closing = Thread.ofPlatform().name("closing").daemon().start(action);
    boolean closed = waitFor(closing, timeout);
    if (!closed) {
      err.println("evenkeel: the shutdown timed out");
      Arrays.stream(closing.getStackTrace()).forEach(frame -> err.println("\tat " + frame));
    }
    // Otherwise the JVM exits with 128 + the signal number, which supervisors treat as a crash.
    Runtime.getRuntime().halt(closed ? ExitCodes.OK : ExitCodes.FAILURE);
  }

  private static boolean waitFor(Thread closing, Duration timeout) {
    try {
      return closing.join(timeout);
    } catch (InterruptedException e) {
      return false;
    }
  }
}
