package dev.evenkeel.simulation.invariant;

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
    List<StorageReplica> all =
        running.stream().flatMap(process -> process.nodes().replicas().stream()).toList();
    all.stream()
        .filter(StorageReplica::serves)
        .forEach(leader -> led.put(leader.group(), leader.configuration()));
    for (Database process : running) {
      for (StorageNode node : process.nodes()) {
        for (StorageReplica replica : node.replicas()) {
          long table = replica.partition().table();
          boolean isDeleted =
              !ReservedGroups.has(table) && process.catalogue().partitioning(table) == null;
          String problem =
              isDeleted && !isKeptForStream(replica, all)
                  ? "belongs to no table"
                  : replica.state().isSplit()
                      ? (isDeleted || hasStream(replica) ? "" : "is a split parent")
                      : problem(node, led.get(replica.group()));
          if (!problem.isEmpty()) {
            return "group %d on %d %s: %s"
                .formatted(replica.group(), node.self(), problem, replica);
          }
        }
      }
    }
    return "";
  }

  /// The partitions of a deleted table lose their items, and all stay until its streams expire.
  private boolean isKeptForStream(StorageReplica replica, List<StorageReplica> all) {
    return (replica.state().isSplit() || replica.schema().isRetired())
        && all.stream()
            .anyMatch(
                each -> each.partition().table() == replica.partition().table() && hasStream(each));
  }

  private boolean hasStream(StorageReplica replica) {
    return !new StreamRetention(retention).isDoneWith(replica);
  }

  /// @param members according to the group's leader, or null if it has none
  private static String problem(StorageNode node, @Nullable Configuration members) {
    if (members == null) {
      return "has no leader";
    }
    if (!members.contains(node.self())) {
      return "is not among the members " + members;
    }
    return members.hasOnlyStorageReplicas() ? "" : "has a log replica among " + members;
  }
}
