package dev.evenkeel.router;

import dev.evenkeel.message.LocalReplica;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.Partition;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Where a group's replicas are, in this process or on other nodes, and how they are asked. Any
/// thread.
public interface Replicas {
  /// The replica in this process that answers for the group at this moment, or null.
  @Nullable LocalReplica leaderHere(long group);

  /// Whether the group is led in this process at this moment.
  default boolean isLedHere(long group) {
    return leaderHere(group) != null;
  }

  /// The partitions that have taken the place of that group's, as far as this process knows; none
  /// where it was not split.
  List<Partition> children(long group);

  /// A partition says by whom its place was taken.
  void divided(long group, List<Partition> children);

  /// The nodes to ask for the group, the likeliest first: who leads it, or (for an eventual read)
  /// who is nearest.
  List<Long> nodes(long group, boolean consistent);

  /// Who leads which group, as far as this process knows.
  RouteMap routes();

  /// The nodes that can be asked where keys are.
  default List<Long> mapServers() {
    return List.of();
  }

  /// The replica of the group on that node, if the node is in this process.
  @Nullable LocalReplica here(long node, long group);

  /// Asks another node.
  void ask(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done);
}
