package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.NodeDelay;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.Peers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Names the slow disks and links that nodes report in their heartbeats.
final class SlowHardware {
  private SlowHardware() {}

  /// @param name the node's number and zone
  static List<Problem> disk(int number, String name, Peers.NodeStatus status) {
    List<NodeDelay> lasting = lasting(status, NodeDelay.Source.DISK);
    if (lasting.isEmpty() && !status.disks().slow()) {
      return List.of();
    }
    return List.of(
        new Problem(
            "disk of node " + number,
            "slow",
            name
                + " has slow log writes"
                + (lasting.isEmpty() ? "" : " (" + lasting.getFirst().millis() + " ms)")
                + (status.disks().slow() ? ", so other nodes lead where possible" : "")
                + ": check its disk",
            "node " + number + " no longer has slow log writes"));
  }

  /// Reports each link for the end that has more slow links, which is the likelier cause.
  static List<Problem> links(SortedMap<Long, Peers.NodeStatus> nodes) {
    SortedMap<Integer, SortedMap<Integer, Integer>> slow = new TreeMap<>();
    Map<Integer, Integer> lateThreads = new HashMap<>();
    nodes.forEach((identity, status) ->
        status.report().delays().stream()
            .filter(each -> each.source() == NodeDelay.Source.CPU)
            .forEach(each -> lateThreads.put(NodeIdentity.node(identity), each.millis())));
    nodes.forEach((identity, status) -> {
      int node = NodeIdentity.node(identity);
      for (NodeDelay link : lasting(status, NodeDelay.Source.LINK)) {
        if (link.millis() > lateThreads.getOrDefault(link.peer(), 0)) {
          slow.computeIfAbsent(node, _ -> new TreeMap<>()).put(link.peer(), link.millis());
          slow.computeIfAbsent(link.peer(), _ -> new TreeMap<>()).put(node, link.millis());
        }
      }
    });
    List<Problem> problems = new ArrayList<>();
    while (!slow.isEmpty()) {
      var worst =
          Collections.max(slow.entrySet(), Comparator.comparingInt(each -> each.getValue().size()));
      int node = worst.getKey();
      problems.add(link(node, worst.getValue()));
      slow.remove(node);
      slow.values().forEach(peers -> peers.remove(node));
      slow.values().removeIf(Map::isEmpty);
    }
    return problems;
  }

  /// @param peers the round trips in milliseconds, by node number
  private static Problem link(int node, SortedMap<Integer, Integer> peers) {
    return new Problem(
        "links of node " + node,
        "slow",
        "node "
            + node
            + (peers.size() == 1 ? " has a slow link to node " : " has slow links to nodes ")
            + peers.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "))
            + " ("
            + Collections.max(peers.values())
            + " ms per round trip): check the network, or set --zone-round-trip for distant zones",
        "node " + node + " is no longer reported for slow links");
  }

  private static List<NodeDelay> lasting(Peers.NodeStatus status, NodeDelay.Source source) {
    return status.report().delays().stream()
        .filter(each -> each.source() == source && each.isLasting())
        .toList();
  }
}
