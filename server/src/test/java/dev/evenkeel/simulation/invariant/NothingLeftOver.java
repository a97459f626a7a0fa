package dev.evenkeel.simulation.invariant;

import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Idle groups send nothing, so one lost message could leave a group unfinished for ever. Checks
/// that a region without faults has no leaderless group, stand-in or former member.
public record NothingLeftOver(ZonedRegion region) {
  /// Describes what is left over, or returns an empty string.
  public String problem() {
    List<StorageNode> running =
        region.nodes().stream().flatMap(node -> Stream.ofNullable(node.storage())).toList();
    Map<Long, Configuration> led = new TreeMap<>();
    running.stream()
        .flatMap(node -> node.replicas().stream())
        .filter(StorageReplica::serves)
        .forEach(leader -> led.put(leader.group(), leader.configuration()));
    for (StorageNode node : running) {
      // A split parent has no leader, and stays for as long as its stream has records.
      List<StorageReplica> current =
          node.replicas().stream().filter(each -> !each.state().isSplit()).toList();
      for (StorageReplica replica : current) {
        Configuration members = led.get(replica.group());
        if (members == null) {
          return "group " + replica.group() + " has no leader";
        }
        if (!members.hasOnlyStorageReplicas() || !members.contains(node.self())) {
          return "group "
              + replica.group()
              + " has a replica on "
              + node.self()
              + ", and the members "
              + members;
        }
      }
    }
    return "";
  }
}
