package dev.evenkeel.simulation.invariant;

import dev.evenkeel.cluster.catalogue.Catalogue;
import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.data.model.RetentionLimits;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.node.wiring.Database;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.StreamRetention;
import dev.evenkeel.simulation.FaultTarget;
import dev.evenkeel.simulation.ZonedRegion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Idle groups send almost nothing, so one lost message could leave a group unfinished for ever.
/// Checks that a region without faults has no leaderless group, stand-in, former member, replica of
/// a deleted table, or split parent that no stream needs.
public record NothingLeftOver(FaultTarget region, RetentionLimits retention) {
  private static final long POLL_NANOS = 50_000_000;
  private static final long WAIT_NANOS_MAX = 120_000_000_000L;

  public NothingLeftOver(ZonedRegion region) {
    this(region, region.storage().retention());
  }

  /// Runs the simulation until nothing is left over.
  ///
  /// @throws AssertionError if something is still left after two minutes
  public void await() {
    long deadline = region.simulator().nowNanos() + WAIT_NANOS_MAX;
    for (String problem = problem(); !problem.isEmpty(); problem = problem()) {
      if (region.simulator().nowNanos() > deadline) {
        throw new AssertionError("left over: " + problem);
      }
      region.simulator().sleep(POLL_NANOS);
    }
  }

  /// Describes what is left over, or returns an empty string.
  public String problem() {
    List<Database> running =
        region.machines().stream().flatMap(each -> Stream.ofNullable(each.service())).toList();
    if (running.isEmpty()) {
      return "no process is running";
    }
    Map<Long, Configuration> led = new TreeMap<>();
    running.stream()
        .flatMap(process -> process.nodes().replicas().stream())
        .filter(StorageReplica::serves)
        .forEach(leader -> led.put(leader.group(), leader.configuration()));
    for (Database process : running) {
      for (StorageNode node : process.nodes()) {
        for (StorageReplica replica : node.replicas()) {
          String problem = problem(replica, node, led.get(replica.group()), process.catalogue());
          if (!problem.isEmpty()) {
            return "group %d on %d %s: %s"
                .formatted(replica.group(), node.self(), problem, replica);
          }
        }
      }
    }
    return "";
  }

  /// @param members according to the group's leader, or null if it has none
  private String problem(
      StorageReplica replica,
      StorageNode node,
      @Nullable Configuration members,
      Catalogue catalogue) {
    if (replica.state().isSplit()) {
      return new StreamRetention(retention).isDoneWith(replica) ? "is a split parent" : "";
    }
    long table = replica.partition().table();
    // A retired partition keeps the stream of a deleted table.
    if (!ReservedGroups.has(table)
        && catalogue.partitioning(table) == null
        && !replica.schema().isRetired()) {
      return "belongs to no table";
    }
    if (members == null) {
      return "has no leader";
    }
    if (!members.contains(node.self())) {
      return "is not among the members " + members;
    }
    return members.hasOnlyStorageReplicas() ? "" : "has a log replica among " + members;
  }
}
