package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.message.AvailabilityMessage;
import dev.evenkeel.control.membership.RegionView;
import dev.evenkeel.data.monitoring.TestDelivery;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.admin.JsonOperation;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.frontend.api.wire.Structure;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The admin operation that sends a test page from every storage node, because any of them may have
/// to deliver a real one. It needs no quorum.
record TestAlarms(RegionView region, Monitors monitors) {
  /// Shorter than the CLI's timeout.
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  private static final Structure INPUT = Structure.of("TestAlarmsInput").build();

  JsonOperation operation() {
    return new JsonOperation("TestAlarms", INPUT, _ -> run());
  }

  private JsonOut run() {
    LocalNodes local = region.localNodes();
    SortedMap<Integer, List<TestDelivery>> results = new TreeMap<>();
    // The nodes of a single process share their receivers.
    Set<Integer> nodes =
        local.size() == 1
            ? region.zones().zones().keySet()
            : Collections.singleton(NodeIdentity.node(local.self()));
    for (int node : nodes) {
      results.put(node, failure("the node is unreachable or is starting"));
    }
    // This node comes last, because its own deliveries would delay the requests to the others.
    List<Long> senders =
        region.connected().stream()
            .sorted()
            .filter(node -> results.containsKey(NodeIdentity.node(node)))
            .sorted(Comparator.comparing(node -> node == local.self()))
            .toList();
    for (AvailabilityMessage response :
        monitors.call(senders, new AvailabilityMessage.SendTestAlarm(), TIMEOUT)) {
      if (response instanceof AvailabilityMessage.TestAlarmSent(int node, var deliveries)) {
        results.put(
            node,
            deliveries.isEmpty()
                ? failure("the node has no receiver; set alarm-webhook or alertmanager")
                : deliveries);
      }
    }
    JsonOut out = JsonOut.start().array("deliveries");
    results.forEach((node, deliveries) ->
        deliveries.forEach(each ->
            out.object()
                .number("node", node.longValue())
                .string("receiver", each.receiver())
                .string("error", JsonOut.singleLine(each.error()))
                .end()));
    return out.endArray();
  }

  private static List<TestDelivery> failure(String reason) {
    return List.of(new TestDelivery("", reason));
  }
}
