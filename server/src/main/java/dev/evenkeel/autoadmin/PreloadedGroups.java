package dev.evenkeel.autoadmin;

import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.message.Route;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Peers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The groups of a table that begin with the items of a backup. No log has those items, so a group
/// is done only when a quorum of its members has them durably in their stores. One thread at a
/// time.
final class PreloadedGroups {
  private final NodeCalls calls;
  private final Placement placement;

  /// Those that are not done, in the order of their keys.
  private final List<Partition> left;

  /// Of the items of the others.
  private long bytesDone;

  PreloadedGroups(NodeCalls calls, Placement placement, Partitioning table) {
    this.calls = calls;
    this.placement = placement;
    this.left = new ArrayList<>(table.all());
  }

  /// Takes the next groups a step further. Blocks.
  ///
  /// @return how far the whole table is
  NodeMessage.Preloaded advance() {
    List<Partition> next = left.stream().limit(NodeCalls.AT_ONCE).toList();
    List<Answers> opened = next.stream().map(this::open).toList();
    opened.forEach(Answers::await);
    List<Answers> asked = next.stream().map(this::ask).toList();
    long bytes = 0;
    String problem = "";
    for (int i = 0; i < next.size(); i++) {
      Answers answers = asked.get(i);
      if (answers.areDurable()) {
        left.remove(next.get(i));
        bytesDone += answers.bytes();
      } else {
        bytes += answers.bytes();
        problem = problem.isEmpty() ? answers.problem() : problem;
      }
    }
    return new NodeMessage.Preloaded(bytesDone + bytes, left.isEmpty(), problem);
  }

  /// Once a group has had a leader, its members open the replicas that are missing.
  private Answers open(Partition partition) {
    NodeMessage.Open open = placement.opening(partition);
    return route(partition).isEmpty()
        ? call(open.configuration(), open)
        : new Answers(open.configuration(), Map.of());
  }

  private Answers ask(Partition partition) {
    long group = partition.group();
    Configuration members =
        route(partition).map(Route::configuration).orElseGet(() -> placement.first(group));
    return call(members, new NodeMessage.Preloads(group));
  }

  private Optional<Route> route(Partition partition) {
    return Optional.ofNullable(calls.here().getFirst().routes().find(partition.group()));
  }

  private Answers call(Configuration group, NodeMessage request) {
    Peers peers = calls.here().getFirst().peers();
    List<Long> nodes =
        group.members().stream()
            .map(Member::node)
            .filter(node -> peers.standing(node).about().supportsPreloads())
            .toList();
    return new Answers(group, calls.ask(nodes, request));
  }

  /// What the members of a group say; each method waits for that.
  private record Answers(Configuration group, Map<Long, CompletableFuture<NodeMessage>> byNode) {
    void await() {
      byNode.values().forEach(CompletableFuture::join);
    }

    private NodeMessage of(long node) {
      @Nullable CompletableFuture<NodeMessage> answer = byNode.get(node);
      return answer == null
          ? new NodeMessage.Done("it is away, or not upgraded yet")
          : answer.join();
    }

    boolean areDurable() {
      return group.isQuorum(node ->
          group.isStorage(node)
              && of(node) instanceof NodeMessage.Preloaded said
              && said.isDurable());
    }

    long bytes() {
      return byNode.keySet().stream()
          .mapToLong(node -> of(node) instanceof NodeMessage.Preloaded said ? said.bytes() : 0)
          .max()
          .orElse(0);
    }

    /// Empty while a quorum goes on.
    String problem() {
      List<String> problems = new ArrayList<>();
      for (Member member : group.members()) {
        String problem = NodeCalls.problem(of(member.node()));
        if (!problem.isEmpty()) {
          problems.add("node " + NodeIdentity.node(member.node()) + ": " + problem);
        }
      }
      return group.members().size() - problems.size() >= group.quorum()
          ? ""
          : String.join("; ", problems);
    }
  }
}
