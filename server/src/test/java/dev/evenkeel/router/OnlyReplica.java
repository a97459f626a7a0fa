package dev.evenkeel.router;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.Partition;
import dev.evenkeel.replica.StorageReplica;
import dev.evenkeel.routing.RouteMap;
import dev.evenkeel.rpc.CallOutcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A stub that resolves every group to the same local replica.
public record OnlyReplica(Supplier<StorageReplica> replica) implements Replicas {
  @Override
  public StorageReplica leaderHere(long group) {
    return replica.get();
  }

  @Override
  public List<Partition> children(long group) {
    return List.of();
  }

  @Override
  public void divided(long group, List<Partition> children) {
    throw new AssertionError("nobody splits this partition");
  }

  @Override
  public List<Long> nodes(long group, boolean consistent) {
    return List.of();
  }

  @Override
  public RouteMap routes() {
    return new RouteMap();
  }

  @Override
  public @Nullable StorageReplica here(long node, long group) {
    return null;
  }

  @Override
  public void ask(
      long node, NodeMessage request, Duration deadline, Consumer<CallOutcome<NodeMessage>> done) {
    throw new AssertionError("there is no other node");
  }
}
