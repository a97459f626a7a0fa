package dev.evenkeel.simulation.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.simulation.Canaries;
import dev.evenkeel.simulation.ClientResponse;
import dev.evenkeel.simulation.ZonedNode;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import dev.evenkeel.tools.cluster.Timing;
import dev.evenkeel.tools.rollout.Preflight;
import dev.evenkeel.tools.rollout.Progress;
import dev.evenkeel.tools.rollout.Rollout;
import dev.evenkeel.tools.rollout.RolloutException;
import dev.evenkeel.tools.rollout.RolloutPlan;
import dev.evenkeel.tools.rollout.SavedRollout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Runs the production rollout against a simulated cluster. It runs on the test's thread, and
/// drives the simulation whenever it waits. Tests override methods to make a version or a command
/// fail.
class SimulatedRollout implements Rollout.Machine, Transport {
  static final String OLD = "old";
  static final String NEW = "new";

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(6);

  final Calls calls;

  /// The node number and the version of each restart.
  final List<String> restarts = new ArrayList<>();

  final List<String> log = new ArrayList<>();
  private final Map<Integer, String> versions = new TreeMap<>();
  private final Timing timing;

  /// The state file.
  private String saved = "{}";

  /// The rollout's process dies at this point.
  static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  SimulatedRollout(Calls calls) {
    this.calls = calls;
    Clock clock =
        new Clock() {
          @Override
          public long monotonicNanos() {
            return calls.simulator.nowNanos();
          }

          @Override
          public long wallMicros() {
            return calls.simulator.nowNanos() / 1_000;
          }
        };
    this.timing = new Timing(clock, time -> calls.sleep(time.toNanos()));
  }

  /// Plans a rollout of all storage nodes, and returns the reasons why it must not begin.
  final List<String> plan(ZonedNode endpoint, Duration bake) {
    long storageNodes =
        calls.region.nodes().stream().filter(node -> !node.zone().isEmpty()).count();
    calls.until(
        () -> endpoint,
        "ListNodes",
        "{}",
        response ->
            Calls.members(response, "address").stream().filter(each -> !each.isEmpty()).count()
                == storageNodes);
    try {
      ClusterClient cluster = new ClusterClient(this, List.of(Canaries.url(endpoint.number())));
      Map<Integer, String> urls = new TreeMap<>();
      calls.region.nodes().forEach(node -> urls.put(node.number(), Canaries.url(node.number())));
      RolloutPlan plan =
          new RolloutPlan(
              Long.toString(calls.simulator.nowNanos()),
              cluster.identity(),
              OLD,
              NEW,
              new RolloutPlan.Limits(bake, Duration.ofSeconds(30), 3, List.of()),
              RolloutPlan.stages(cluster.nodes(urls), List.of()));
      saved =
          new SavedRollout(Canaries.url(endpoint.number()), "", "", plan, Progress.START).toJson();
      return new Preflight(context(), plan, this::check).obstacles();
    } catch (ClientException e) {
      return List.of(e.toString());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Fails if the version would not start in place of the process.
  void check(Member member, String version) throws IOException {
    log.add("checked " + member + " with " + version);
  }

  /// Runs the rollout from its state file, and again after every crash.
  final Progress run() throws RolloutException {
    while (true) {
      try {
        return new Rollout(context(), state().plan(), state().progress()).run();
      } catch (Crash _) {
        log.add("crashed");
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }

  private Rollout.Context context() {
    return new Rollout.Context(
        new ClusterClient(this, List.of(state().endpoint())).with(state().plan().members()),
        timing,
        this);
  }

  final SavedRollout state() {
    try {
      return SavedRollout.fromJson(saved);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  final ZonedNode node(String url) {
    return calls.region.nodes().stream()
        .filter(node -> Canaries.url(node.number()).equals(url))
        .findFirst()
        .orElseThrow();
  }

  final String version(ZonedNode node) {
    return versions.getOrDefault(node.number(), OLD);
  }

  @Override
  public final void restart(Member member, String version) throws IOException {
    ZonedNode node = node(member.url());
    if (node.serves()) {
      checkBeforeStopping(node);
    }
    restarts.add(member.node() + " " + version);
    versions.put(member.node(), version);
    replace(node, version);
  }

  void checkBeforeStopping(ZonedNode node) {
    assertThat(calls.region.nodes())
        .as("the other storage nodes when node %d is stopped", node.number())
        .allMatch(
            other -> other.serves() || other.zone().isEmpty() || other.zone().equals(node.zone()));
  }

  /// The operator's restart command.
  void replace(ZonedNode node, String version) throws IOException {
    int incarnation = node.machine().incarnations();
    if (node.serves()) {
      node.restartGracefully();
    } else {
      node.stop();
      node.resume(false);
    }
    calls.await("the process restarts", () -> node.machine().incarnations() > incarnation);
  }

  @Override
  public String metrics(Member member) throws IOException {
    ZonedNode node = node(member.url());
    if (!node.serves()) {
      throw new IOException("connection refused");
    }
    return "process_start_time_seconds %d\nevenkeel_replica_groups{node=\"%d\"} 1\n"
        .formatted(node.machine().incarnations(), node.number());
  }

  @Override
  public void save(Progress progress) {
    saved = state().with(progress).toJson();
  }

  @Override
  public void checkRequests() throws RolloutException {}

  @Override
  public final void log(String message) {
    log.add(message);
  }

  @Override
  public Map<String, AttributeValue> call(
      Endpoint endpoint, String operation, AttributeValue.M request) throws ClientException {
    ClientResponse[] response = new ClientResponse[1];
    calls.send(
        node(endpoint.url()),
        operation.substring(operation.indexOf('.') + 1),
        JsonText.text(request),
        received -> response[0] = received);
    BooleanSupplier isLate = timing.timer(REQUEST_TIMEOUT);
    calls.await(operation + " responds", () -> response[0] != null || isLate.getAsBoolean());
    if (response[0] == null) {
      throw new ClientException("", "timed out", 0, true);
    }
    return response[0].jsonOrThrow();
  }
}
