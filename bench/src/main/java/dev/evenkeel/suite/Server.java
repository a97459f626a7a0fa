package dev.evenkeel.suite;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.tools.bench.BenchFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// A server started as users start it: a child process running `./evenkeel start`.
///
/// @param timeToFirstResponse the time from just before `exec` to the first successful request
record Server(ChildProcess process, int port, Duration timeToFirstResponse)
    implements AutoCloseable {
  private static final Duration START_MAX = Duration.ofMinutes(3);
  private static final long POLL_NANOS = 5_000_000;

  /// Starts a single-zone server on the data directory `data` and waits until it responds.
  static Server start(Plan plan, String data) throws IOException, BenchFailure {
    return start(plan, data, 1);
  }

  /// Starts a server with the given number of zones and waits until it responds.
  static Server start(Plan plan, String data, int zones) throws IOException, BenchFailure {
    return start(plan, data, List.of("--zones", Integer.toString(zones)));
  }

  /// Starts a server with the given flags and waits until it responds.
  static Server start(Plan plan, String data, List<String> flags) throws IOException, BenchFailure {
    long from = System.nanoTime();
    Server server = launch(plan, data, flags);
    await(server.process, server.port);
    return new Server(server.process, server.port, Duration.ofNanos(System.nanoTime() - from));
  }

  /// Launches a server on a free port without waiting for it to respond.
  static Server launch(Plan plan, String data, List<String> flags) throws IOException {
    return launch(plan, data, Probe.freePort(), flags);
  }

  /// Launches a server on the given port without waiting for it to respond.
  static Server launch(Plan plan, String data, int port, List<String> flags) throws IOException {
    return launch(plan, data, port, List.of(), flags);
  }

  /// Starts a default server with an environment variable, given as `NAME=value`.
  static Server startWithVariable(Plan plan, String data, String variable)
      throws IOException, BenchFailure {
    Server server = launch(plan, data, Probe.freePort(), List.of("env", variable), List.of());
    await(server.process, server.port);
    return server;
  }

  /// Launches a server through another command, such as `env`.
  static Server launch(Plan plan, String data, int port, List<String> wrapper, List<String> flags)
      throws IOException {
    List<String> command = new ArrayList<>(wrapper);
    command.add(plan.root().resolve("evenkeel").toString());
    command.addAll(List.of("start", "--port", Integer.toString(port)));
    command.addAll(List.of("--data-dir", plan.work().resolve("data").resolve(data).toString()));
    command.addAll(flags);
    ChildProcess process = ChildProcess.start(command, plan.work().resolve(data + ".log"));
    return new Server(process, port, Duration.ZERO);
  }

  /// Starts the ceiling server with recorded responses and the JVM options of `like`.
  ///
  /// @param portsAndResponses pairs of a port and the file that contains its response
  static ChildProcess startCeiling(Plan plan, Server like, List<String> portsAndResponses)
      throws IOException, BenchFailure {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(like.process().jvmOptions());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add("dev.evenkeel.ceiling.Ceiling");
    command.addAll(portsAndResponses);
    ChildProcess process = ChildProcess.start(command, plan.work().resolve("ceiling.log"));
    await(process, Integer.parseInt(portsAndResponses.getFirst()));
    return process;
  }

  /// Saves the server's response to a request in a file, for the ceiling server to replay.
  Path recordResponse(Plan plan, String operation, String body) throws IOException {
    Path file = plan.work().resolve(operation + ".http");
    Files.write(file, Probe.exchange(port, operation, body));
    return file;
  }

  /// Sends a request that must succeed and returns the response.
  String call(String operation, String body) throws IOException, BenchFailure {
    String reply = new String(Probe.exchange(port, operation, body), UTF_8);
    if (!reply.startsWith("HTTP/1.1 200")) {
      throw new BenchFailure("%s failed: %s", operation, reply);
    }
    return reply;
  }

  /// Returns the values of the named series in the given order, with 0 for a missing metric.
  double[] metrics(List<String> names) throws IOException {
    Map<String, Double> all = metrics();
    return names.stream().mapToDouble(name -> all.getOrDefault(name, 0.0)).toArray();
  }

  /// Returns the value of every series, by its name and labels.
  Map<String, Double> metrics() throws IOException {
    Map<String, Double> values = new HashMap<>();
    try (InputStream in =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        int space = line.lastIndexOf(' ');
        if (!line.startsWith("#") && space > 0) {
          values.put(
              line.substring(0, space),
              Double.valueOf(line.substring(space + 1).replace("Inf", "Infinity")));
        }
      }
    }
    return values;
  }

  /// Waits until the readiness check passes.
  void awaitReady() throws IOException, BenchFailure {
    await(process, () -> Probe.isReady(port), 50 * POLL_NANOS);
  }

  static void await(ChildProcess process, int port) throws IOException, BenchFailure {
    await(process, () -> Probe.responds(port), POLL_NANOS);
  }

  private static void await(ChildProcess process, BooleanSupplier isUp, long pollNanos)
      throws IOException, BenchFailure {
    long deadline = System.nanoTime() + START_MAX.toNanos();
    while (!isUp.getAsBoolean()) {
      if (!process.isAlive() || System.nanoTime() - deadline > 0) {
        String output = process.output();
        process.close();
        throw new BenchFailure("%s", "server failed to start: " + output.strip());
      }
      LockSupport.parkNanos(pollNanos);
    }
  }

  @Override
  public void close() {
    process.close();
  }
}
