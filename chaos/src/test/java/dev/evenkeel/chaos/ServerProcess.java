package dev.evenkeel.chaos;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.evenkeel.kit.Await;
import dev.evenkeel.platform.file.DirectoryTrees;
import dev.evenkeel.platform.runtime.ReservedPort;
import dev.evenkeel.tools.gameday.disk.VolatileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A server running in a separate process.
public final class ServerProcess implements AutoCloseable {
  private static final Duration START_LIMIT = Duration.ofMinutes(3);
  private static final Duration KILL_LIMIT = Duration.ofSeconds(30);

  /// The documented maximum time from SIGTERM to the exit.
  static final Duration STOP_LIMIT = Duration.ofSeconds(20);

  public static final String MAIN = "dev.evenkeel.node.Main";

  /// The number of partitions of each table and of the transaction ledger.
  static final int PARTITIONS = Integer.getInteger("chaos.partitions", 3);

  private final Process process;
  private final ProcessNetwork network;
  private final int port;

  /// The working directory, which contains no configuration file. It also holds the temporary files
  /// that a killed process leaves behind.
  private final Path directory;

  private final Path errors;
  private boolean hasDamagedFiles;

  private ServerProcess(
      Process process, ProcessNetwork network, int port, Path directory, Path errors) {
    this.process = process;
    this.network = network;
    this.port = port;
    this.directory = directory;
    this.errors = errors;
  }

  /// Starts a server and waits until it responds.
  static ServerProcess start(Path dataDirectory, int port) throws Exception {
    return launch(dataDirectory, port).started();
  }

  /// Starts a single-process region on a volatile disk and waits until it responds.
  static ServerProcess start(VolatileDisk disk, int port, int zones) throws Exception {
    return launch(disk, port, zones).started();
  }

  /// Waits until the server responds and returns it. Closes it if startup fails.
  ServerProcess started() throws Exception {
    try {
      awaitReady();
      return this;
    } catch (Exception | AssertionError e) {
      close();
      throw e;
    }
  }

  /// Waits until the server responds.
  void awaitReady() throws Exception {
    try {
      Await.until(START_LIMIT, "an answer of the server", this::respondsOrExited);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; it says: " + errors(), e);
    }
    if (!process.isAlive()) {
      throw new AssertionError("the server ended instead of starting: " + errors());
    }
  }

  /// Starts a server without waiting for it.
  static ServerProcess launch(Path dataDirectory, int port) throws IOException {
    return launch(ProcessNetwork.LOCAL, dataDirectory, port, List.of(), Map.of());
  }

  static ServerProcess launch(VolatileDisk disk, int port, int zones) throws IOException {
    List<String> more = List.of("--zones", Integer.toString(zones));
    return launch(
        ProcessNetwork.LOCAL, disk.root().resolve("data"), port, more, disk.environment());
  }

  /// Starts a server in the given network with extra arguments and environment variables, without
  /// waiting for it.
  static ServerProcess launch(
      ProcessNetwork network,
      Path dataDirectory,
      int port,
      List<String> more,
      Map<String, String> environment)
      throws IOException {
    return launch(Executable.CURRENT, network, dataDirectory, port, more, environment);
  }

  /// Starts a server of the given build, without waiting for it.
  static ServerProcess launch(
      Executable executable,
      ProcessNetwork network,
      Path dataDirectory,
      int port,
      List<String> more,
      Map<String, String> environment)
      throws IOException {
    Path directory = Files.createTempDirectory("evenkeel-chaos");
    Path errors = directory.resolve("errors");
    List<String> command = new ArrayList<>(network.prefix());
    command.addAll(executable.command(directory));
    command.addAll(arguments(dataDirectory, port, more));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("EVENKEEL_"));
    // Turn off throughput limits, so that tests run as fast as the machine allows.
    builder.environment().put("EVENKEEL_CAPACITY", "count");
    builder.environment().put("EVENKEEL_SCRUB_INTERVAL", "15s");
    if (!network.equals(ProcessNetwork.LOCAL)) {
      builder.environment().put("EVENKEEL_ALLOW_PLAINTEXT", "clients,nodes");
    }
    builder.environment().putAll(environment);
    return new ServerProcess(builder.start(), network, port, directory, errors);
  }

  private static List<String> arguments(Path dataDirectory, int port, List<String> more) {
    List<String> command = new ArrayList<>();
    command.addAll(
        List.of("start", "--port", Integer.toString(port), "--data-dir", dataDirectory.toString()));
    if (!more.contains("--partitions")) {
      command.addAll(List.of("--partitions", Integer.toString(PARTITIONS)));
    }
    command.addAll(more);
    return command;
  }

  static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /// Returns the real class path. Surefire hides it behind a single jar and exposes it in a
  /// property.
  public static String classPath() {
    return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
  }

  /// Returns a port that is currently unused.
  public static int freePort() throws IOException {
    return ReservedPort.next();
  }

  private boolean respondsOrExited() {
    if (!process.isAlive()) {
      return true;
    }
    try (Connection connection = connect()) {
      return connection.call("ListTables", "{}").isSuccess();
    } catch (IOException notYet) {
      return false;
    }
  }

  /// Sends a GET request for the path, with the given timeout.
  Response get(String path, Duration timeout) throws IOException {
    try (Connection connection = Connection.open(network, port, timeout)) {
      return connection.get(path);
    }
  }

  Connection connect() throws IOException {
    return Connection.open(network, port);
  }

  /// Sends SIGKILL and waits for the process to exit.
  void kill() {
    process.destroyForcibly().onExit().orTimeout(KILL_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
  }

  /// Sends SIGKILL without waiting.
  void killAsync() {
    process.destroyForcibly();
  }

  /// Sends SIGTERM without waiting.
  void terminate() {
    process.destroy();
  }

  /// Pauses the process with SIGSTOP, or resumes it with SIGCONT if `paused` is false.
  void pause(boolean paused) throws IOException, InterruptedException {
    pause(process, paused);
  }

  static void pause(Process process, boolean paused) throws IOException, InterruptedException {
    String pid = Long.toString(process.pid());
    int code = new ProcessBuilder("kill", paused ? "-STOP" : "-CONT", pid).start().waitFor();
    if (code != 0) {
      throw new IOException("kill ended with " + code);
    }
  }

  boolean exitsWithin(Duration limit) throws InterruptedException {
    return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  long pid() {
    return process.pid();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// Returns the URL that clients in the server's network use.
  String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  int exitCode() {
    return process.exitValue();
  }

  /// Returns the standard error output so far.
  String errors() throws IOException {
    return Files.readString(errors);
  }

  /// Allows scrub to report damaged files, because the test damages them. Returns this process.
  ServerProcess expectDamagedFiles() {
    hasDamagedFiles = true;
    return this;
  }

  /// Closes all processes, even if the log of one of them fails its check.
  static void closeAll(List<ServerProcess> processes) {
    processes.forEach(ServerProcess::killAsync);
    assertAll(processes.stream().map(process -> process::close));
  }

  /// Kills the process and checks its log with [ServerLog]. Later calls do nothing.
  @Override
  public void close() throws IOException {
    kill();
    if (Files.exists(directory)) {
      String log = errors();
      DirectoryTrees.delete(directory);
      ServerLog.assertClean(log, hasDamagedFiles);
    }
  }
}
