package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.ArchiveMessage.FindProbe;
import dev.evenkeel.cluster.message.ArchiveMessage.ProbeResult;
import dev.evenkeel.cluster.message.ArchiveMessage.Standing;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/// The responses of the other storage nodes to a request to look for an object in their archives. A
/// node that finds an object which this process has just written shares its archive.
///
/// @param id the ID in the object's name; see [ArchiveIdentity#marker]
/// @param results by node number, without the nodes that are not connected
record ArchiveProbe(String id, SortedMap<Integer, ProbeResult> results) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// Returns the members that run in other processes.
  static List<Long> peers(LocalNodes nodes, Set<Integer> members) {
    return nodes.messenger().connected().stream()
        .filter(peer -> members.contains(NodeIdentity.node(peer)))
        .filter(peer -> nodes.stream().noneMatch(local -> local.self() == peer))
        .toList();
  }

  /// Blocks.
  static ArchiveProbe send(LocalNodes nodes, Set<Integer> members, FindProbe request) {
    SortedMap<Integer, CompletableFuture<CallOutcome<NodeMessage>>> calls = new TreeMap<>();
    for (long peer : peers(nodes, members)) {
      CompletableFuture<CallOutcome<NodeMessage>> call = new CompletableFuture<>();
      calls.put(NodeIdentity.node(peer), call);
      nodes.messenger().call(peer, request, TIMEOUT, call::complete);
    }
    SortedMap<Integer, ProbeResult> results = new TreeMap<>();
    calls.forEach((node, call) -> results.put(node, result(call.join())));
    return new ArchiveProbe(request.probe(), results);
  }

  private static ProbeResult result(CallOutcome<NodeMessage> outcome) {
    return outcome instanceof CallOutcome.Responded<NodeMessage>(ProbeResult result)
        ? result
        : new ProbeResult(Standing.UNKNOWN, false);
  }

  long count(Standing standing) {
    return results.values().stream().filter(each -> each.standing() == standing).count();
  }

  long countFinders(Standing standing) {
    return results.values().stream().filter(new ProbeResult(standing, true)::equals).count();
  }

  /// Returns the nodes that have not found the object.
  List<Integer> missedBy() {
    return results.entrySet().stream()
        .filter(each -> !each.getValue().isFound())
        .map(Map.Entry::getKey)
        .toList();
  }
}
