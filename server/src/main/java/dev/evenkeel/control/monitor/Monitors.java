package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.monitoring.ActivityView;
import dev.evenkeel.data.monitoring.AlarmState;
import dev.evenkeel.data.monitoring.MonitorView;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Selects the monitors and sends requests to them. Thread-safe.
final class Monitors {
  private static final int COUNT = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final LocalNodes nodes;
  private final Zones zones;
  private final UnaryOperator<AvailabilityMessage> local;

  /// @param local handles a request in this process
  Monitors(LocalNodes nodes, Zones zones, UnaryOperator<AvailabilityMessage> local) {
    this.nodes = nodes;
    this.zones = zones;
    this.local = local;
  }

  /// Returns the reachable storage nodes, including this one, by ID. A single-process region has
  /// only one, because its nodes share the process.
  NavigableSet<Long> candidates() {
    NavigableSet<Long> all = new TreeSet<>(Comparator.comparingInt(NodeIdentity::node));
    all.add(nodes.self());
    if (nodes.size() == 1) {
      nodes.messenger().connected().stream().filter(nodes.first()::isReachable).forEach(all::add);
    }
    all.removeIf(node -> zones.of(node).isEmpty());
    return all;
  }

  /// Returns the monitors in this process's view, from as many zones as possible.
  List<Long> current() {
    NavigableSet<Long> candidates = candidates();
    Set<String> covered = new HashSet<>();
    List<Long> firstOfZone =
        candidates.stream().filter(node -> covered.add(zones.of(node))).toList();
    return Stream.concat(firstOfZone.stream(), candidates.stream())
        .distinct()
        .limit(COUNT)
        .toList();
  }

  /// Sends a request to all monitors, and returns the responses that arrive in time. Blocks.
  List<AvailabilityMessage> callAll(AvailabilityMessage request) {
    return call(current(), request, TIMEOUT);
  }

  /// Sends a request to the given nodes, and returns the responses that arrive in time. Blocks.
  List<AvailabilityMessage> call(
      List<Long> receivers, AvailabilityMessage request, Duration timeout) {
    List<AvailabilityMessage> responses = new ArrayList<>();
    List<CompletableFuture<CallOutcome<NodeMessage>>> outcomes = new ArrayList<>();
    for (long node : receivers) {
      if (node == nodes.self()) {
        responses.add(local.apply(request));
      } else {
        outcomes.add(new CompletableFuture<>());
        nodes.messenger().call(node, request, timeout, outcomes.getLast()::complete);
      }
    }
    for (CompletableFuture<CallOutcome<NodeMessage>> outcome : outcomes) {
      if (outcome.join()
          instanceof CallOutcome.Responded<NodeMessage>(AvailabilityMessage response)) {
        responses.add(response);
      }
    }
    return responses;
  }

  /// Returns the combined view of the monitors. Blocks.
  ///
  /// @param tables the tables whose segments are needed
  /// @throws ApiException if no monitor responds
  MonitorView view(List<String> tables) {
    List<MonitorView> views = new ArrayList<>();
    for (AvailabilityMessage response : callAll(new AvailabilityMessage.GetView(tables))) {
      if (response instanceof AvailabilityMessage.CurrentView(var view)) {
        views.add(view.isEvaluating() ? 0 : views.size(), view);
      }
    }
    if (views.isEmpty()) {
      throw unreachable();
    }
    MonitorView best = views.getFirst();
    return new MonitorView(
        views.stream().flatMap(view -> view.segments().stream()).toList(),
        best.endpoints(),
        best.paths(),
        best.canaries(),
        views.stream().map(MonitorView::alarms).reduce(AlarmState::merge).orElseThrow(),
        best.isEvaluating());
  }

  /// Returns the recent activity as each monitor that responds has seen it. Blocks.
  List<ActivityView> activity(long resource, long fromMillis) {
    List<ActivityView> views = new ArrayList<>();
    for (AvailabilityMessage response :
        callAll(new AvailabilityMessage.GetActivity(resource, fromMillis))) {
      if (response instanceof AvailabilityMessage.RecentActivity(var view)) {
        views.add(view);
      }
    }
    return views;
  }

  static ApiException unreachable() {
    return ApiException.of(
        ApiException.Kind.SERVICE_UNAVAILABLE,
        "This process cannot reach a storage node that monitors the cluster; try another endpoint");
  }
}
