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

/// A stub with routes but no replicas, for routers that only look up partitions.
public class NoReplicas implements Replicas {
  private final RouteMap routes;

  public NoReplicas(RouteMap routes) {
    this.routes = routes;
  }

  @Override
  public final RouteMap routes() {
    return routes;
  }

  @Override
  public @Nullable LocalReplica leaderHere(long group) {
    return null;
  }

  @Override
  public List<Partition> children(long group) {
    return List.of();
  }

  @Override
  public void divided(long group, List<Partition> children) {}

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    return List.of();
  }

  @Override
  public @Nullable LocalReplica here(long node, long group) {
    return null;
  }

  @Override
  public void ask(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    throw new AssertionError("there is nobody to ask");
  }
}
