package dev.evenkeel.tools.cli.support;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.Transport;
import dev.evenkeel.tools.client.Transport.Endpoint;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Finds the processes of a cluster without a quorum, by following the addresses that each
/// reachable process has. Not thread-safe.
final class Discovery {
  static final String OPERATION = DynamoClient.ADMIN + "GetDiagnostics";

  private final Transport transport;
  private final Executor executor;
  private final URI first;
  private final Map<Integer, String> given;

  private final Map<Endpoint, CompletableFuture<Probe>> probes = new HashMap<>();
  private final Map<Integer, Endpoint> announced = new HashMap<>();
  private final Map<Integer, Endpoint> assumed = new HashMap<>();
  private final SortedMap<Integer, Reached> reached = new TreeMap<>();

  /// Every known process, with the reason that applies unless it has been reached.
  private final SortedMap<Integer, String> known = new TreeMap<>();

  sealed interface Probe {}

  private record Failed(ClientException cause) implements Probe {}

  /// A process that has responded.
  ///
  /// @param index its response to `GetDiagnostics` without a part
  /// @param announcements the client URLs of all processes, or null if it has not returned them
  record Reached(
      Endpoint endpoint,
      Map<String, AttributeValue> index,
      @Nullable List<CanaryPlan.Endpoint> announcements)
      implements Probe {
    int node() {
      return nodeOf(index);
    }

    List<String> parts() {
      return Responses.elements(index.get("parts")).stream().map(Responses::text).toList();
    }

    boolean hasSent(Map<String, AttributeValue> response) {
      return Objects.equals(index.get("run"), response.get("run"));
    }
  }

  /// @param first the command's endpoint, which may be a load balancer
  /// @param given the URLs that the operator has specified, by node number
  Discovery(Transport transport, Executor executor, URI first, Map<Integer, String> given) {
    this.transport = transport;
    this.executor = executor;
    this.first = first;
    this.given = given;
  }

  /// @param missing receives the name of each process that was not reached, and the reason
  /// @throws ClientException if no process was reached
  List<Reached> run(BiConsumer<String, String> missing) throws ClientException {
    given.keySet().forEach(this::expect);
    Probe start = probe(new Endpoint(first.toString())).join();
    if (start instanceof Reached process) {
      add(process);
    }
    Map<Integer, Endpoint> tried = Map.of();
    while (!tried.equals(candidates())) {
      tried = candidates();
      Map<Integer, CompletableFuture<Probe>> round = new TreeMap<>();
      tried.forEach((node, endpoint) -> round.put(node, probe(endpoint)));
      round.forEach((node, probe) -> onProbe(node, probe.join()));
    }
    if (reached.isEmpty() && start instanceof Failed(var cause)) {
      throw cause;
    }
    known.keySet().removeAll(reached.keySet());
    known.forEach((node, reason) -> missing.accept(name(node), reason));
    if (reached.values().stream().allMatch(each -> each.announcements == null)) {
      missing.accept("routers", "no process has listed them; if there are any, pass --node-url");
    }
    return List.copyOf(reached.values());
  }

  /// Returns the name of a process's directory in the bundle.
  static String name(int node) {
    return "node-" + node;
  }

  private Map<Integer, Endpoint> candidates() {
    Map<Integer, Endpoint> best = new HashMap<>(assumed);
    best.putAll(announced);
    given.forEach((node, url) -> best.put(node, new Endpoint(url)));
    return best;
  }

  private void onProbe(int node, Probe probe) {
    switch (probe) {
      case Reached process when process.node() == node -> add(process);
      case Reached other ->
          known.put(
              node,
              "it is down or its URL is unknown, and "
                  + other.endpoint.url()
                  + " is node "
                  + other.node()
                  + advice(node));
      case Failed(var cause) ->
          known.put(node, cause.reason() + (cause.code().isEmpty() ? advice(node) : ""));
    }
  }

  private void add(Reached process) {
    // A process's own URL replaces that of a load balancer.
    reached.merge(process.node(), process, (old, own) -> old.hasSent(own.index) ? own : old);
    for (Map<String, AttributeValue> each : Responses.objects(process.index.get("nodes"))) {
      expect(nodeOf(each));
      String host = Responses.text(each.get("address")).replaceFirst(":[0-9]+$", "");
      String port = first.getPort() < 0 ? "" : ":" + first.getPort();
      if (!host.isEmpty()) {
        assumed.putIfAbsent(nodeOf(each), new Endpoint(first.getScheme() + "://" + host + port));
      }
    }
    if (process.announcements != null) {
      for (CanaryPlan.Endpoint each : process.announcements) {
        expect(each.node());
        if (each.shared()) {
          announced.putIfAbsent(each.node(), new Endpoint(each.url(), each.certificate()));
        }
      }
    }
  }

  private void expect(int node) {
    known.putIfAbsent(node, "its client URL is unknown" + advice(node));
  }

  private static String advice(int node) {
    return "; if node " + node + " is running, pass --node-url " + node + "=URL";
  }

  private static int nodeOf(Map<String, AttributeValue> object) {
    return (int) Responses.number(object.get("node"));
  }

  private CompletableFuture<Probe> probe(Endpoint endpoint) {
    return probes.computeIfAbsent(
        endpoint, _ -> CompletableFuture.supplyAsync(() -> contact(endpoint), executor));
  }

  private Probe contact(Endpoint endpoint) {
    try {
      Map<String, AttributeValue> index = transport.call(endpoint, OPERATION, JsonText.object());
      return new Reached(
          endpoint,
          index,
          Responses.isTrue(index.get("multiNode")) ? announcements(endpoint) : List.of());
    } catch (ClientException e) {
      return new Failed(e);
    } catch (InterruptedException _) {
      return new Failed(ClientException.notSent("interrupted"));
    }
  }

  private @Nullable List<CanaryPlan.Endpoint> announcements(Endpoint endpoint)
      throws InterruptedException {
    try {
      return transport
          .read(endpoint, "DescribeCanaries", "Plan", true)
          .as(CanaryPlan.class)
          .endpoints();
    } catch (ClientException _) {
      // The process is starting, for example.
      return null;
    }
  }
}
