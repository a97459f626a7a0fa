package dev.evenkeel.tools.canary;

import dev.evenkeel.data.admin.CanaryPlan;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.platform.environment.Clock;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Probes every endpoint of a cluster, and reports the results to it. Not thread-safe.
public final class Canary {
  /// The interval between rounds.
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  /// More rounds than the cluster continues to list a process that has stopped.
  private static final int DOWN_ROUNDS_EXCUSED = 5;

  private final Setup setup;
  private final ObservationBuffer buffer;
  private final Map<String, Probe> probes = new HashMap<>();

  /// The URLs that the cluster has listed, each with the number of consecutive rounds in which the
  /// process has been listed but down.
  private final Map<String, Integer> downRounds = new HashMap<>();

  private Plan plan = Plan.NONE;
  private int rounds;
  private int probesCreated;

  /// @param name identifies the canary across restarts
  /// @param zone may be empty
  /// @param run random for each start of the process
  /// @param fixed returns the endpoints that are probed in addition to those that the cluster
  ///   lists, such as load balancers
  /// @param threads runs each task on its own thread
  public record Setup(
      String name,
      String zone,
      String run,
      Supplier<List<Transport.Endpoint>> fixed,
      Transport transport,
      Clock clock,
      Executor threads) {}

  /// The results of one round.
  ///
  /// @param errors the error of each endpoint's probe by URL; empty on success
  /// @param reportFailure why no endpoint accepted the report; null if one did
  public record Round(SortedMap<String, String> errors, @Nullable ClientException reportFailure) {}

  public Canary(Setup setup) {
    this.setup = setup;
    Map<String, AttributeValue> sender = new LinkedHashMap<>();
    sender.put("Canary", new AttributeValue.S(setup.name));
    if (!setup.zone.isEmpty()) {
      sender.put("Zone", new AttributeValue.S(setup.zone));
    }
    this.buffer =
        new ObservationBuffer(setup.transport, setup.clock::monotonicNanos, setup.run, sender);
  }

  /// Probes all endpoints in parallel, reports the results and fetches the next plan. Blocks.
  public Round run() throws InterruptedException {
    long tableId = plan.tableId();
    List<Transport.Endpoint> endpoints = endpoints();
    Map<Transport.Endpoint, Probe.Result> results = probe(endpoints);
    // Report through an endpoint that has just worked, if there is one.
    List<Transport.Endpoint> candidates = new ArrayList<>(endpoints);
    Collections.rotate(candidates, rounds++);
    candidates.sort(
        Comparator.comparing(
            each -> !results.containsKey(each) || !results.get(each).hasSucceeded()));
    Transport.Endpoint best = candidates.getFirst();
    @Nullable ClientException failure = null;
    try {
      plan = Plan.fetch(setup.transport, best);
    } catch (ClientException e) {
      failure = e;
    }
    SortedMap<String, String> errors = new TreeMap<>();
    if (plan.tableId() == tableId) {
      record(results, errors);
    }
    return new Round(errors, failure == null ? report(best, false) : failure);
  }

  private List<Transport.Endpoint> endpoints() {
    Map<String, Transport.Endpoint> byUrl = new LinkedHashMap<>();
    setup.fixed.get().forEach(each -> byUrl.put(each.url(), each));
    plan.nodes().stream()
        .filter(CanaryPlan.Endpoint::shared)
        .forEach(node ->
            byUrl.putIfAbsent(node.url(), new Transport.Endpoint(node.url(), node.certificate())));
    plan.nodes().forEach(node -> downRounds.putIfAbsent(node.url(), 0));
    downRounds.keySet().retainAll(byUrl.keySet());
    probes.keySet().retainAll(byUrl.keySet());
    return List.copyOf(byUrl.values());
  }

  private Map<Transport.Endpoint, Probe.Result> probe(List<Transport.Endpoint> endpoints)
      throws InterruptedException {
    Map<Transport.Endpoint, CompletableFuture<Probe.Result>> running = new LinkedHashMap<>();
    Plan current = plan;
    for (Transport.Endpoint endpoint :
        current.targets().isEmpty() ? List.<Transport.Endpoint>of() : endpoints) {
      Probe probe =
          probes.computeIfAbsent(
              endpoint.url(),
              _ ->
                  new Probe(
                      setup.transport,
                      setup.clock,
                      setup.name + "/" + setup.run + "/" + probesCreated++ + "/"));
      int turn = rounds + running.size();
      CompletableFuture<Probe.Result> result = new CompletableFuture<>();
      running.put(endpoint, result);
      setup.threads.execute(() -> {
        try {
          result.complete(probe.run(endpoint, current, turn));
        } catch (InterruptedException | RuntimeException e) {
          result.completeExceptionally(e);
        }
      });
    }
    Map<Transport.Endpoint, Probe.Result> results = new LinkedHashMap<>();
    for (Map.Entry<Transport.Endpoint, CompletableFuture<Probe.Result>> each : running.entrySet()) {
      try {
        results.put(each.getKey(), each.getValue().get());
      } catch (ExecutionException e) {
        if (e.getCause() instanceof InterruptedException interrupted) {
          throw interrupted;
        }
        throw new IllegalStateException("a probe failed unexpectedly", e);
      }
    }
    return results;
  }

  /// A client with a load balancer does not notice one process that is down. Such a process
  /// therefore does not count against availability. Its probes count only if the cluster keeps
  /// listing it, which means that it runs but cannot be reached.
  private void record(
      Map<Transport.Endpoint, Probe.Result> results, SortedMap<String, String> errors) {
    boolean hasAlternative = results.values().stream().anyMatch(Probe.Result::hasSucceeded);
    results.forEach((endpoint, result) -> {
      boolean isExcused =
          hasAlternative && result.isEndpointDown() && downRounds.containsKey(endpoint.url());
      downRounds.computeIfPresent(
          endpoint.url(), (_, before) -> isExcused && isListed(endpoint) ? before + 1 : 0);
      if (!isExcused) {
        result.calls().forEach(buffer::add);
      }
      @Nullable Observation outcome = result.outcome();
      if (outcome != null) {
        errors.put(endpoint.url(), outcome.error());
        if (!isExcused || downRounds.getOrDefault(endpoint.url(), 0) > DOWN_ROUNDS_EXCUSED) {
          buffer.add(outcome);
        }
      }
    });
    buffer.seal();
  }

  private boolean isListed(Transport.Endpoint endpoint) {
    return plan.nodes().stream().anyMatch(node -> node.url().equals(endpoint.url()));
  }

  private @Nullable ClientException report(Transport.Endpoint endpoint, boolean isLast)
      throws InterruptedException {
    try {
      buffer.flush(endpoint, isLast);
      return null;
    } catch (ClientException e) {
      return e;
    }
  }

  /// Reports that this canary is shutting down, so that its silence raises no alarm. Blocks.
  public void stop() throws InterruptedException {
    for (Transport.Endpoint endpoint : endpoints()) {
      if (report(endpoint, true) == null) {
        return;
      }
    }
  }
}
