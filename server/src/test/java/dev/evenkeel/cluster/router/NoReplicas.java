package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.LocalReplica;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.engine.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A stub with routes but no replicas, for routers that only look up partitions.
public class NoReplicas implements ReplicaLocator {
  private final RouteMap routes;

  public NoReplicas(RouteMap routes) {
    this.routes = routes;
  }

  @Override
  public final RouteMap routes() {
    return routes;
  }

  @Override
  public @Nullable LocalReplica localLeader(long group) {
    return null;
  }

  @Override
  public List<Partition> children(long group) {
    return List.of();
  }

  @Override
  public void onSplit(long group, List<Partition> children) {}

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    return List.of();
  }

  @Override
  public @Nullable LocalReplica local(long node, long group) {
    return null;
  }

  @Override
  public void call(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    throw new AssertionError("there is nobody to ask");
  }
}
