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

/// Tracks the groups of a table that is preloaded from a backup. The items are in no log, so a
/// group is done only when a quorum of its members has stored them durably. Not thread-safe.
final class PreloadedGroups {
  private final NodeCalls calls;
  private final Placement placement;

  /// The unfinished partitions, in key order.
  private final List<Partition> left;

  /// Total item bytes of the finished partitions.
  private long bytesDone;

  PreloadedGroups(NodeCalls calls, Placement placement, Partitioning table) {
    this.calls = calls;
    this.placement = placement;
    this.left = new ArrayList<>(table.all());
  }

  /// Advances the next unfinished groups by one step. Blocks.
  ///
  /// @return the progress of the whole table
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

  /// Opens the group unless it has had a leader. After that, its members open any missing replicas
  /// themselves.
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

  /// The responses of a group's members. Each method waits for them to arrive.
  private record Answers(Configuration group, Map<Long, CompletableFuture<NodeMessage>> byNode) {
    void await() {
      byNode.values().forEach(CompletableFuture::join);
    }

    private NodeMessage of(long node) {
      @Nullable CompletableFuture<NodeMessage> answer = byNode.get(node);
      return answer == null
          ? new NodeMessage.Done("unreachable or not yet upgraded")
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

    /// Returns the members' errors, or an empty string while a quorum is making progress.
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
