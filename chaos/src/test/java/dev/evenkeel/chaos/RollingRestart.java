package dev.evenkeel.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.kit.Await;
import dev.evenkeel.kit.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Stops and starts the processes of a cluster one at a time, with the checks that the manual
/// prescribes. Fails if a process has exited without being stopped.
final class RollingRestart {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final RegionProcesses region;
  private final RegionCounts counts;
  private final long startNanos = System.nanoTime();

  /// The process that is currently stopped, or -1.
  private int stopped = -1;

  enum Signal {
    SIGTERM,
    SIGKILL
  }

  RollingRestart(RegionProcesses region, RegionCounts counts) {
    this.region = region;
    this.counts = counts;
  }

  /// Waits until it is safe to stop the process, and stops it.
  void stop(int process, Signal signal) throws Exception {
    if (!region.isRouter(process)) {
      await(name(process) + " is safe to stop", () -> isSafeToStop(process));
    }
    assertAllRunning();
    ServerProcess server = region.node(process);
    if (signal == Signal.SIGTERM) {
      server.terminate();
      assertThat(server.exitsWithin(LIMIT)).as("%s shuts down", name(process)).isTrue();
      assertThat(server.exitCode()).as(server.errors()).isZero();
    }
    server.kill();
    printLog(process);
    server.close();
    stopped = process;
    report(name(process) + " stopped with " + signal);
  }

  /// Starts the process and waits until the cluster is healthy.
  void start(int process, Executable executable) throws Exception {
    region.install(process, executable);
    stopped = -1;
    region.restart(process);
    await("a healthy cluster", this::isHealthy);
    report(name(process) + " runs " + executable);
  }

  private boolean isHealthy() {
    return IntStream.range(0, region.processes())
        .allMatch(process -> region.state(process).equals("sound"));
  }

  private boolean isSafeToStop(int node) {
    try (RetryingClient client = new RetryingClient(region, region.processes() - 1)) {
      Object verdict = client.call("DescribeSafeToStop", "{\"Node\": " + (node + 1) + "}");
      return "true".equals(Json.at(verdict, "safe"));
    }
  }

  private void await(String description, Callable<Boolean> condition) throws Exception {
    Await.until(
        LIMIT,
        description,
        () -> {
          assertAllRunning();
          return condition.call();
        });
  }

  void assertAllRunning() throws IOException {
    for (int process = 0; process < region.processes(); process++) {
      ServerProcess server = region.node(process);
      if (!server.isAlive()) {
        throw new AssertionError(name(process) + " exited: " + server.errors());
      }
    }
  }

  /// Copies the logs of the processes that have not been stopped to the test's output.
  void printLogs() throws IOException {
    for (int process = 0; process < region.processes(); process++) {
      if (process != stopped) {
        printLog(process);
      }
    }
  }

  private void printLog(int process) throws IOException {
    region
        .node(process)
        .errors()
        .lines()
        .forEach(line -> System.out.println(name(process) + ": " + line));
  }

  void report(String event) {
    counts.report("%3d s: %s", Duration.ofNanos(System.nanoTime() - startNanos).toSeconds(), event);
  }

  private String name(int process) {
    return region.isRouter(process) ? "the router" : "node " + (process + 1);
  }
}
