package dev.evenkeel.tools.rollout;

import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What a rollout does. It does not change while the rollout runs.
///
/// @param id unique to this rollout
/// @param from the version that the processes run, in the terms of the restart command
/// @param to the version to deploy
/// @param stages the processes in the order of their restarts
public record RolloutPlan(
    String id,
    ClusterClient.Identity cluster,
    String from,
    String to,
    Limits limits,
    List<List<Member>> stages) {

  /// @param bake how long to watch the cluster after each stage
  /// @param timeout how long to wait for each step
  /// @param slowdownMax the factor by which upgraded processes may be slower than the others
  /// @param ignored the names of client errors that are no reason to roll back, or [#SUCCESS_RATE]
  public record Limits(Duration bake, Duration timeout, double slowdownMax, List<String> ignored) {
    public static final String SUCCESS_RATE = "success-rate";
  }

  /// Returns the stages: one node, the rest of its zone, each other zone, one router, and the other
  /// routers.
  public static List<List<Member>> stages(List<Member> nodes, List<Member> routers) {
    SortedMap<String, List<Member>> zones = new TreeMap<>();
    nodes.forEach(node -> zones.computeIfAbsent(node.zone(), _ -> new ArrayList<>()).add(node));
    List<List<Member>> stages = new ArrayList<>(zones.values());
    splitOffFirst(stages, 0);
    stages.add(routers);
    splitOffFirst(stages, stages.size() - 1);
    return stages.stream().filter(stage -> !stage.isEmpty()).toList();
  }

  private static void splitOffFirst(List<List<Member>> stages, int index) {
    List<Member> stage = stages.get(index);
    int end = Math.min(1, stage.size());
    stages.set(index, stage.subList(end, stage.size()));
    stages.add(index, stage.subList(0, end));
  }

  public List<Member> members() {
    return stages.stream().flatMap(List::stream).toList();
  }

  /// Returns the number of processes in the stages up to and including the given one.
  int endOf(int stage) {
    return stages.stream().limit(stage + 1L).mapToInt(List::size).sum();
  }

  /// Describes a stage, whose index starts at 0.
  public String describe(int stage) {
    List<Member> members = stages.get(stage);
    String zone = members.getFirst().zone();
    return "stage "
        + (stage + 1)
        + " of "
        + stages.size()
        + ": "
        + members.stream().map(Member::toString).collect(Collectors.joining(", "))
        + (zone.isEmpty() ? "" : " (zone " + zone + ")");
  }
}
