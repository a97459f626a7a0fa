package dev.evenkeel.conformance.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.evenkeel.conformance.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs one pod until it is deleted: starts its container, probes it and reports its status. Where
/// a kubelet would restart a failed container, [#run] throws.
final class PodRunner {
  private final Workspace workspace;
  private final ControlPlane api;
  private final Engine engine;
  private final String path;
  private final Path log;

  private volatile JsonNode pod;
  private volatile Engine.@Nullable Sandbox sandbox;
  private volatile @Nullable Process process;
  private volatile boolean hasCrashed;
  private volatile boolean mayRestart;
  private int starts;

  PodRunner(Workspace workspace, ControlPlane api, Engine engine, JsonNode pod) throws IOException {
    this.workspace = workspace;
    this.api = api;
    this.engine = engine;
    this.pod = pod;
    this.path = ControlPlane.CORE + "pods/" + name();
    this.log = workspace.write("logs/" + name() + "-" + id(), "");
  }

  String name() {
    return pod.at("/metadata/name").asText();
  }

  String id() {
    return pod.at("/metadata/uid").asText();
  }

  /// Returns the latest known state of the pod.
  JsonNode pod() {
    return pod;
  }

  void update(JsonNode latest) {
    pod = latest;
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  boolean isRunning() {
    @Nullable Process current = process;
    return current != null && current.isAlive();
  }

  /// Kills the container, which stays down until the pod is deleted.
  void crash() {
    hasCrashed = true;
    Engine.kill(Objects.requireNonNull(process));
  }

  /// Sets whether a container that exits is restarted instead of failing the test.
  void allowRestarts(boolean isAllowed) {
    mayRestart = isAllowed;
  }

  Tool.Outcome exec(List<String> command) throws IOException, InterruptedException {
    return engine.exec(Objects.requireNonNull(sandbox), command);
  }

  void run() throws IOException, InterruptedException {
    Engine.Network network = engine.connect();
    while (!isDeleted()) {
      runContainer(network);
    }
    engine.disconnect(network);
    api.send("DELETE", path + "?gracePeriodSeconds=0", "");
  }

  /// Returns when the pod has been deleted or its container must be restarted.
  private void runContainer(Engine.Network network) throws IOException, InterruptedException {
    JsonNode container = pod.at("/spec/containers/0");
    Engine.Sandbox files = new PodFiles(workspace, api, pod).sandbox(network);
    List<String> arguments =
        Engine.strings(container.path("args")).stream()
            .map(argument -> PodFiles.expand(argument, files.variables()))
            .toList();
    Process started = engine.start(files, arguments, log);
    sandbox = files;
    process = started;
    starts++;
    report(network, false);
    Probe startup = new Probe(container, "startupProbe", network);
    Probe liveness = new Probe(container, "livenessProbe", network);
    Probe readiness = new Probe(container, "readinessProbe", network);
    boolean isReady = false;
    while (!isDeleted() && container.path("image").equals(pod.at("/spec/containers/0/image"))) {
      if (mayRestart && !started.isAlive()) {
        return;
      }
      Probe vital = startup.hasPassed ? liveness : startup;
      if (!(started.isAlive() && vital.poll()) && !hasCrashed && !mayRestart) {
        throw new AssertionError("pod " + name() + " has failed:\n" + log());
      }
      if (isReady
          != (started.isAlive() && startup.hasPassed && readiness.poll() && readiness.hasPassed)) {
        isReady = !isReady;
        report(network, isReady);
      }
      Thread.sleep(Workspace.POLL_INTERVAL);
    }
    Thread.sleep(Duration.ofSeconds(container.at("/lifecycle/preStop/sleep/seconds").asInt()));
    Engine.terminate(started);
    boolean hasExited =
        started.waitFor(pod.at("/spec/terminationGracePeriodSeconds").asInt(), TimeUnit.SECONDS);
    // The canary exits with the signal's status.
    if (!hasExited || (started.exitValue() != 0 && !hasCrashed && arguments.contains("start"))) {
      throw new AssertionError("pod " + name() + " did not shut down gracefully:\n" + log());
    }
  }

  private boolean isDeleted() {
    return pod.path("metadata").has("deletionTimestamp");
  }

  private void report(Engine.Network network, boolean isReady)
      throws IOException, InterruptedException {
    String status =
        """
        {"status": {"phase": "Running", "podIP": "%1$s", "podIPs": [{"ip": "%1$s"}],
          "conditions": [{"type": "Ready", "status": "%2$s", "lastTransitionTime": "%3$s"}],
          "containerStatuses": [{"name": "evenkeel", "ready": %4$b, "containerID": "test://%5$s-%6$d"}]}}
        """
            .formatted(
                network.address(),
                isReady ? "True" : "False",
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                isReady,
                id(),
                starts);
    String response = api.send("PATCH", path + "/status", status).body();
    if (!Workspace.json(response).path("kind").asText().equals("Pod")) {
      throw new AssertionError(response);
    }
  }

  /// An HTTP probe. A probe that the container does not define always passes.
  private final class Probe {
    private final JsonNode spec;
    private final Engine.Network network;
    private final String url;
    private long dueNanos = System.nanoTime();
    private int failures;
    private boolean hasPassed;

    Probe(JsonNode container, String name, Engine.Network network) {
      this.spec = container.path(name);
      this.network = network;
      JsonNode port = spec.at("/httpGet/port");
      for (JsonNode named : container.path("ports")) {
        port = named.path("name").equals(port) ? named.path("containerPort") : port;
      }
      String scheme = spec.at("/httpGet/scheme").asText().toLowerCase(Locale.ROOT);
      String host = Engine.IS_IPV6 ? "[" + network.address() + "]" : network.address();
      url = scheme + "://" + host + ":" + port + spec.at("/httpGet/path").asText();
    }

    /// Runs the probe if it is due. Returns false while its failures are at the threshold.
    boolean poll() throws IOException, InterruptedException {
      if (System.nanoTime() - dueNanos >= 0) {
        dueNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(spec.path("periodSeconds").asInt());
        boolean passes =
            spec.isMissingNode() || engine.probe(network, url, spec.path("timeoutSeconds").asInt());
        failures = passes ? 0 : failures + 1;
        hasPassed |= passes;
      }
      return failures < spec.path("failureThreshold").asInt(1);
    }
  }
}
