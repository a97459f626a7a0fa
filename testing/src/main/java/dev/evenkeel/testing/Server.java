package dev.evenkeel.testing;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// An in-memory server running in a child process.
final class Server {
  /// Generous, because a source checkout builds itself on first start.
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final int LINES_SHOWN = 20;

  /// The JVM-related variables to pass on. Any other `EVENKEEL_` variable is meant for a different
  /// server.
  private static final Set<String> INHERITED_VARIABLES =
      Set.of("EVENKEEL_HEAP", "EVENKEEL_JAVA_OPTIONS");

  /// The servers of parallel tests have the same warnings.
  private static final Set<String> SHOWN_WARNINGS = ConcurrentHashMap.newKeySet();

  private final Process process;

  /// Holds an empty configuration and data directory, so that the server does not pick up the
  /// settings or access keys of the project under test.
  private final Path directory;

  private final Evenkeel evenkeel;

  private Server(Process process, Path directory, Evenkeel evenkeel) {
    this.process = process;
    this.directory = directory;
    this.evenkeel = evenkeel;
  }

  /// Starts a server and waits until it is ready.
  ///
  /// @param program the command that runs Evenkeel
  /// @param options more arguments for `evenkeel start`
  /// @throws IllegalStateException with the end of the server's log, if it fails to start
  static Server start(List<String> program, List<String> options)
      throws IOException, InterruptedException {
    Path directory = Files.createTempDirectory("evenkeel-testing");
    Path log = directory.resolve("log");
    Path ready = directory.resolve("ready");
    List<String> command = new ArrayList<>(program);
    command.add("start");
    command.addAll(options);
    addUnlessGiven(command, "--port", "0");
    addUnlessGiven(command, "--data-dir", directory.resolve("data").toString());
    addUnlessGiven(command, "--config", Files.createFile(directory.resolve("config")).toString());
    addUnlessGiven(command, "--in-memory");
    addUnlessGiven(command, "--exit-with-parent");
    command.addAll(List.of("--ready-file", ready.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(log.toFile());
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("EVENKEEL_") && !INHERITED_VARIABLES.contains(name));
    // Pass our PID, because this JVM may be killed before the server can look up its parent.
    builder.environment().put("EVENKEEL_STARTED_BY", Long.toString(ProcessHandle.current().pid()));
    Process process = builder.start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process, directory)));
    long start = System.nanoTime();
    while (!Files.exists(ready)) {
      boolean isTimedOut = System.nanoTime() - start > START_TIMEOUT.toNanos();
      if (isTimedOut || !process.isAlive()) {
        throw new IllegalStateException(
            String.join(" ", program)
                + (isTimedOut ? " did not become ready in time" : " exited during startup")
                + ":\n"
                + lastLines(log));
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    URI endpoint = URI.create(Files.readString(ready).strip());
    new AdminClient(endpoint, "")
        .reportTest("", false).list("warnings", String.class).stream()
            .filter(SHOWN_WARNINGS::add)
            .forEach(AdminClient::warn);
    return new Server(process, directory, new Evenkeel(endpoint));
  }

  private static void addUnlessGiven(List<String> command, String flag, String... value) {
    if (command.stream().noneMatch(each -> each.equals(flag) || each.startsWith(flag + "="))) {
      command.add(flag);
      command.addAll(List.of(value));
    }
  }

  private static String lastLines(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log, StandardCharsets.UTF_8);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
  }

  Evenkeel evenkeel() {
    return evenkeel;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  void stop() {
    stop(process, directory);
  }

  /// Kills the process. It has no data to save, so a graceful shutdown is unnecessary.
  private static void stop(Process process, Path directory) {
    process.destroyForcibly().onExit().join();
    Directories.delete(directory);
  }
}
