package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.HealthVerdict.State;
import dev.evenkeel.cluster.message.Roster;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.alarm.OperationalRules;
import dev.evenkeel.control.fleet.RegionFleet;
import dev.evenkeel.control.health.HealthProblems;
import dev.evenkeel.engine.rpc.ClusterId;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.engine.rpc.UnreachablePeer;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The health report of this process: the region's verdict, followed by the problems that only this
/// process can see, such as its own broken connections.
public final class RegionHealth {

  static final String ROUTES = "routes";

  private final Zones zones;
  private final LocalNodes nodes;
  private final RegionFleet fleet;
  private final LimitWarnings limits;
  private final DisasterStatus disaster;
  private final ScrubStatus scrub;
  private final ReplicationStatus replication;

  /// The region's health at one point in time.
  ///
  /// @param problems all current problems, most severe first
  /// @param serves whether clients should send requests to this process
  /// @param endings returns the line that ends an earlier problem, or nothing if it could not be
  ///   checked
  public record Report(
      State state,
      List<Problem> problems,
      boolean serves,
      Function<Problem, Optional<String>> endings) {

    /// Returns the details shown by `GET /health`.
    public Map<String, String> details() {
      Map<String, String> details = new LinkedHashMap<>();
      details.put("region", state.toString());
      if (!problems.isEmpty()) {
        details.put(
            "problems", problems.stream().map(Problem::message).collect(Collectors.joining("; ")));
      }
      return details;
    }
  }

  RegionHealth(
      Zones zones,
      LocalNodes nodes,
      RegionFleet fleet,
      LimitWarnings limits,
      DisasterStatus disaster,
      ScrubStatus scrub,
      ReplicationStatus replication) {
    this.replication = replication;
    this.scrub = scrub;
    this.disaster = disaster;
    this.limits = limits;
    this.fleet = fleet;
    this.zones = zones;
    this.nodes = nodes;
  }

  public Report report(HealthVerdict verdict) {
    List<Problem> problems = new ArrayList<>(verdict.problems());
    // Unreachable nodes usually cause the other problems, so list them before the at-risk warnings.
    // A wait comes before them, because it shows that no action is needed yet.
    int index =
        verdict.state() == State.AT_RISK
            ? (int)
                problems.stream()
                    .takeWhile(each -> each.subject().startsWith(HealthProblems.WAIT_FOR))
                    .count()
            : Math.min(1, problems.size());
    problems.addAll(index, problemsOfNodes());
    if (verdict.state() == State.UNKNOWN) {
      // Without a verdict, at least report the groups for which this process cannot reach a quorum.
      SortedSet<Long> stopped = new TreeSet<>();
      nodes.forEach(node -> stopped.addAll(node.quorumHealth(zones).unavailable()));
      if (!stopped.isEmpty()) {
        problems.add(HealthProblems.unavailable(stopped));
      }
    }
    problems.addAll(scrub.problems());
    problems.addAll(disaster.archive().problems());
    problems.addAll(disaster.problems());
    problems.addAll(disaster.backups().problems());
    problems.addAll(replication.problems());
    problems.addAll(ClockOperations.problems(nodes));
    problems.addAll(limits.problems());
    boolean serves = !fleet.isRouterOnly() || reachesMostLeaders(problems);
    boolean isAtRisk = verdict.state() == State.HEALTHY && scrub.hasFaults();
    Map<Integer, Peers.NodeStatus> stable = new LinkedHashMap<>();
    nodes.peers().stable().forEach((node, status) -> stable.put(NodeIdentity.node(node), status));
    Recoveries recoveries = new Recoveries(verdict.state(), zones.zones().keySet(), stable);
    @Nullable ClusterId rival = nodes.messenger().rival();
    if (rival != null) {
      problems.addFirst(
          new Problem("recovery", "rival", rival.asRival(), "writes are accepted again"));
      return new Report(State.FAILING, problems, serves, recoveries::of);
    }
    return new Report(isAtRisk ? State.AT_RISK : verdict.state(), problems, serves, recoveries::of);
  }

  /// Whether this router reaches the leaders of most groups. Adds to `problems` if any leader is
  /// unreachable.
  private boolean reachesMostLeaders(List<Problem> problems) {
    SortedMap<Integer, Integer> unreached = fleet.unreached();
    int groups = unreached.values().stream().mapToInt(Integer::intValue).sum();
    if (groups > 0) {
      problems.add(
          new Problem(
              ROUTES,
              "lead nowhere",
              "this router cannot reach the leaders of "
                  + groups
                  + (groups == 1 ? " group" : " groups")
                  + " on node "
                  + unreached.keySet().stream()
                      .map(String::valueOf)
                      .collect(Collectors.joining(", "))
                  + ": check the network between it and the unreachable nodes",
              "this router reaches the leaders of all groups"));
    }
    return groups == 0 || 2 * groups < fleet.groups();
  }

  private List<Problem> problemsOfNodes() {
    List<Problem> problems = new ArrayList<>();
    nodes.forEach(node ->
        node.messenger().unreachablePeers().forEach(each -> problems.add(unreachable(each))));
    SortedMap<Long, Peers.NodeStatus> steady = nodes.peers().stable();
    steady.forEach((node, status) -> addNodeProblems(node, status, problems));
    problems.addAll(SlowHardware.links(steady));
    problems.addAll(disaster.archive().nodesWithout(zones));
    problems.addAll(zoneMismatches());
    return problems;
  }

  /// Adds the disk and clock problems of a connected node.
  private void addNodeProblems(long identity, Peers.NodeStatus status, List<Problem> problems) {
    int number = NodeIdentity.node(identity);
    String zone = status.report().zone();
    String node = "node " + number + (zone.isEmpty() ? "" : " (zone " + zone + ")");
    if (status.disks().full()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "full",
              node + " has a full disk and rejects writes: free up disk space",
              "node " + number + " has free disk space again"));
    } else if (status.disks().stalled()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "stalled",
              node + " cannot write to its store: check its disk and its free space",
              "node " + number + " writes to its store again"));
    } else if (status.report().hasReachedReserve()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "full",
              node
                  + " has only its disk reserve left: delete data, add a node to each zone, or enlarge the disk",
              "node " + number + " has free disk space again"));
    } else {
      problems.addAll(SlowHardware.disk(number, node, status));
    }
    Duration ahead = nodes.peers().clockAhead(identity);
    if (ahead.abs().compareTo(OperationalRules.CLOCK_OFFSET_MAX) > 0) {
      problems.add(
          new Problem(
              "clock of node " + number,
              "off",
              "the clock of "
                  + node
                  + " is "
                  + ahead.abs().toSeconds()
                  + " s "
                  + (ahead.isNegative() ? "behind" : "ahead of")
                  + " the other nodes: synchronize it",
              "the clock of node " + number + " is synchronized again"));
    }
  }

  /// Reports nodes whose zone in this process's configuration differs from their registered zone.
  private List<Problem> zoneMismatches() {
    List<Problem> problems = new ArrayList<>();
    SortedMap<Integer, Roster.Location> registered = zones.published().nodes();
    zones
        .configured()
        .nodes()
        .forEach((number, configured) -> {
          Roster.@Nullable Location known = registered.get(number);
          if (known != null && !known.zone().equals(configured.zone())) {
            problems.add(
                new Problem(
                    "zone of node " + number,
                    "disputed",
                    "node "
                        + number
                        + " reports zone "
                        + known.zone()
                        + " but is configured here with zone "
                        + configured.zone()
                        + ": correct --nodes",
                    "all nodes agree on the zone of node " + number));
          }
        });
    return problems;
  }

  private Problem unreachable(UnreachablePeer peer) {
    String node = "node " + peer.node();
    return new Problem(
        node,
        peer.cause().kind().toString(),
        String.format(
            Locale.ROOT,
            "%s (zone %s) has been unreachable since %s, %s: %s",
            node,
            zones.zones().getOrDefault(peer.node(), "unknown"),
            peer.since(),
            peer.cause().kind(),
            peer.cause().message()),
        node + " is connected");
  }
}
