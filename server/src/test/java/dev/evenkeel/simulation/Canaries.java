package dev.evenkeel.simulation;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.monitoring.ClientEndpoint;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.platform.environment.Environment;
import dev.evenkeel.platform.environment.Tasks;
import dev.evenkeel.platform.task.BackgroundTask;
import dev.evenkeel.platform.task.TaskRunner;
import dev.evenkeel.platform.telemetry.Telemetry;
import dev.evenkeel.replication.storagenode.Peers;
import dev.evenkeel.tools.canary.Canary;
import dev.evenkeel.tools.canary.WarmUp;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Transport;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/// Runs the production canary in each zone of a simulated cluster, and the warm-up, as real nodes
/// do.
public final class Canaries {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private final ZonedRegion region;

  /// Whether the requests from a zone to a node are lost.
  private BiPredicate<String, Integer> isCut = (_, _) -> false;

  /// Call before the cluster starts.
  public Canaries(ZonedRegion region) {
    this.region = region;
    region.whenOpened(this::start);
  }

  public static String url(int node) {
    return "http://node-" + node;
  }

  public void cut(BiPredicate<String, Integer> zoneAndNode) {
    isCut = zoneAndNode;
  }

  private void start(ZonedNode node, Environment environment, Database database) {
    database
        .monitoring()
        .announce(() -> new ClientEndpoint(node.number(), url(node.number()), true, ""));
    Canary.Setup setup =
        new Canary.Setup(
            "zone-" + node.zone(),
            node.zone(),
            node.number() + "." + node.machine().incarnations(),
            () -> List.of(new Transport.Endpoint(url(node.number()), "")),
            (endpoint, operation, request) ->
                call(node, environment.tasks(), endpoint, operation, request),
            environment.clock(),
            probe -> environment.tasks().fork("canary-probe", probe));
    Canary canary = new Canary(setup);
    WarmUp warmUp =
        new WarmUp(setup, node.number(), database.monitoring()::requestCanaryLeadership);
    if (database.monitoring().needsWarmUp()) {
      Peers peers = database.nodes().peers();
      peers.setWarmingUp(true);
      warmUp.start(environment.tasks(), () -> peers.setWarmingUp(false));
    }
    new TaskRunner(environment, new Telemetry())
        .start(
            BackgroundTask.every(
                "canary",
                Canary.INTERVAL,
                () -> {
                  if (node.serves() && database.monitoring().runsCanary()) {
                    canary.run();
                  }
                }));
  }

  private Map<String, AttributeValue> call(
      ZonedNode from,
      Tasks tasks,
      Transport.Endpoint endpoint,
      String operation,
      AttributeValue.M request)
      throws ClientException {
    CompletableFuture<Optional<ClientResponse>> result = new CompletableFuture<>();
    Tasks.Timer timer = tasks.after(TIMEOUT, () -> result.complete(Optional.empty()));
    String body = new String(JsonText.bytes(request), StandardCharsets.UTF_8);
    for (ZonedNode to : region.nodes()) {
      if (url(to.number()).equals(endpoint.url()) && !isCut.test(from.zone(), to.number())) {
        to.call(
            operation.substring(operation.indexOf('.') + 1),
            body,
            response -> result.complete(Optional.of(response)));
      }
    }
    ClientResponse response =
        result.join().orElseThrow(() -> new ClientException("", "timed out", 0, true));
    timer.cancel();
    return response.jsonOrThrow();
  }
}
