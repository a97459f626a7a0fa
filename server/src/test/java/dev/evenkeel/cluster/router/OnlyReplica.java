package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.CallOutcome;
import dev.evenkeel.replication.replica.StorageReplica;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A stub that resolves every group to the same local replica.
public record OnlyReplica(Supplier<StorageReplica> replica) implements ReplicaLocator {
  @Override
  public StorageReplica localLeader(long group) {
    return replica.get();
  }

  @Override
  public List<Partition> children(long group) {
    return List.of();
  }

  @Override
  public void onSplit(long group, List<Partition> children) {
    throw new AssertionError("nobody splits this partition");
  }

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    return List.of(1L);
  }

  @Override
  public RouteMap routes() {
    return new RouteMap();
  }

  @Override
  public StorageReplica local(long node, long group) {
    return replica.get();
  }

  @Override
  public void call(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    throw new AssertionError("there is no other node");
  }
}
