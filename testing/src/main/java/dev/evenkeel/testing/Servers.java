package dev.evenkeel.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// Manages this JVM's servers with one list of options: one shared by all tests, plus one for each
/// concurrently running test that needs fresh tables. They all exit with the JVM.
final class Servers {
  private static final Map<List<String>, Servers> BY_OPTIONS = new ConcurrentHashMap<>();

  private final List<String> options;
  private final FutureTask<Server> shared = new FutureTask<>(this::start);

  /// Servers that no test is using. They still hold the previous test's tables.
  private final ConcurrentLinkedDeque<Server> idleServers = new ConcurrentLinkedDeque<>();

  private Servers(List<String> options) {
    this.options = options;
  }

  static Servers with(List<String> options) {
    return BY_OPTIONS.computeIfAbsent(options, Servers::new);
  }

  List<String> options() {
    return options;
  }

  /// Returns the shared server, starting it on first use. If startup fails, every caller gets the
  /// error.
  Server shared() {
    shared.run();
    try {
      return shared.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(cause.getMessage(), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for Evenkeel to start", e);
    }
  }

  /// Returns a server in its initial state, for the caller's exclusive use until it is released.
  Server acquire() throws IOException, InterruptedException {
    @Nullable Server idle = idleServers.pollFirst();
    while (idle != null) {
      if (idle.isAlive() && tryReset(idle)) {
        return idle;
      }
      idle.stop();
      idle = idleServers.pollFirst();
    }
    return start();
  }

  /// If this fails, starting a new server either succeeds or reports the cause.
  private static boolean tryReset(Server server) {
    try {
      server.evenkeel().reset();
      return true;
    } catch (IllegalStateException | UncheckedIOException e) {
      return false;
    }
  }

  void release(Server server) {
    idleServers.addFirst(server);
  }

  private Server start() throws IOException, InterruptedException {
    return Server.start(Program.find(), options);
  }
}
