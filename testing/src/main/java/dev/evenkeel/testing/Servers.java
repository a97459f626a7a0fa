package dev.evenkeel.testing;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// Manages this JVM's servers: one shared by all tests, plus one for each concurrently running test
/// that needs fresh tables. They all exit with the JVM.
final class Servers {
  private static final FutureTask<Server> SHARED = new FutureTask<>(Servers::start);

  /// Servers that no test is using. They still hold the previous test's tables.
  private static final ConcurrentLinkedDeque<Server> IDLE = new ConcurrentLinkedDeque<>();

  private Servers() {}

  /// Returns the shared server, starting it on first use. If startup fails, every caller gets the
  /// error.
  static Server shared() {
    SHARED.run();
    try {
      return SHARED.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(cause.getMessage(), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for Evenkeel to start", e);
    }
  }

  /// Returns a server with no tables, for the caller's exclusive use until it is released.
  static Server acquire() throws IOException, InterruptedException {
    @Nullable Server idle = IDLE.pollFirst();
    while (idle != null) {
      if (idle.isAlive() && new Tables(idle.evenkeel()).deleteAll()) {
        return idle;
      }
      idle.stop();
      idle = IDLE.pollFirst();
    }
    return start();
  }

  static void release(Server server) {
    IDLE.addFirst(server);
  }

  private static Server start() throws IOException, InterruptedException {
    return Server.start(Program.find(System.getProperty(Program.PROPERTY), System.getenv()));
  }
}
