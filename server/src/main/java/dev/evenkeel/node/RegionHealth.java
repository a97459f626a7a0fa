package dev.evenkeel.node;

import dev.evenkeel.message.About;
import dev.evenkeel.message.HealthVerdict;
import dev.evenkeel.message.HealthVerdict.Problem;
import dev.evenkeel.message.HealthVerdict.State;
import dev.evenkeel.message.Roster;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.Absence;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Peers;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The health report of this process: the region's verdict, followed by the problems that only this
/// process can see, such as its own broken connections.
final class RegionHealth {
  /// Clocks may differ by so much.
  private static final Duration CLOCKS_APART = Duration.ofSeconds(10);

  private final Zones zones;
  private final List<StorageNode> nodes;
  private final RegionFleet fleet;

  /// How the region was at a moment.
  ///
  /// @param problems all that is wrong, the worst first
  /// @param serves whether clients had better come here than not
  record Report(State state, List<Problem> problems, boolean serves) {
    Report(State state, List<Problem> problems) {
      this(state, problems, true);
    }

    /// For `GET /health`.
    Map<String, String> details() {
      Map<String, String> details = new LinkedHashMap<>();
      details.put("region", state.toString());
      if (!problems.isEmpty()) {
        details.put(
            "problems", problems.stream().map(Problem::sentence).collect(Collectors.joining("; ")));
      }
      return details;
    }
  }

  /// @param nodes the storage nodes in this process
  RegionHealth(Zones zones, List<StorageNode> nodes, RegionFleet fleet) {
    this.fleet = fleet;
    this.zones = zones;
    this.nodes = nodes;
  }

  Report report(HealthVerdict verdict) {
    List<Problem> problems = new ArrayList<>(verdict.problems());
    // Unreachable nodes are the usual cause of the rest, so they come before what is only at risk.
    int place = verdict.state() == State.AT_RISK ? 0 : Math.min(1, problems.size());
    problems.addAll(place, problemsOfNodes());
    if (verdict.state() == State.UNKNOWN) {
      // Without a verdict, report at least the groups of which this process reaches no quorum.
      SortedSet<Long> stopped = new TreeSet<>();
      nodes.forEach(node -> stopped.addAll(node.outlook(zones).stopped()));
      if (!stopped.isEmpty()) {
        problems.add(HealthProblems.unavailable(stopped));
      }
    }
    boolean serves = !fleet.onlyRoutes() || reachesMostLeaders(problems);
    return new Report(verdict.state(), problems, serves);
  }

  /// @param problems gets one more if this router does not reach every leader
  private boolean reachesMostLeaders(List<Problem> problems) {
    SortedMap<Integer, Integer> unreached = fleet.unreached();
    int groups = unreached.values().stream().mapToInt(Integer::intValue).sum();
    if (groups > 0) {
      problems.add(
          new Problem(
              "routes",
              "lead nowhere",
              "this router does not reach the leaders of "
                  + groups
                  + (groups == 1 ? " group" : " groups")
                  + " on node "
                  + unreached.keySet().stream()
                      .map(String::valueOf)
                      .collect(Collectors.joining(", "))
                  + ": look at the network between it and the nodes that are away",
              "this router reaches the leaders of all groups"));
    }
    return groups == 0 || 2 * groups < fleet.groups();
  }

  private List<Problem> problemsOfNodes() {
    List<Problem> problems = new ArrayList<>();
    nodes.forEach(node -> node.messenger().absences().forEach(each -> problems.add(away(each))));
    SortedMap<Long, Peers.Standing> steady = nodes.getFirst().peers().steady();
    steady.forEach((node, standing) -> ailing(node, standing, problems));
    problems.addAll(withoutArchive(steady));
    problems.addAll(otherwiseTold());
    return problems;
  }

  /// What is wrong with a node that is there.
  private void ailing(long identity, Peers.Standing standing, List<Problem> problems) {
    int number = NodeIdentity.node(identity);
    String node = "node " + number + " (zone " + standing.about().zone() + ")";
    if (standing.disks().full()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "full",
              node + " has no room on its disk, and takes no writes: free space there",
              "node " + number + " has room on its disk again"));
    } else if (standing.disks().stalled()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "stalled",
              node + " cannot write to its store: check its disk and its free space",
              "node " + number + " writes to its store again"));
    } else if (standing.disks().slow()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "slow",
              node
                  + " takes long to write its log, so others lead where they can: look at its disk",
              "node " + number + " writes its log in time again"));
    }
    Duration ahead = nodes.getFirst().peers().clockAhead(identity);
    if (ahead.abs().compareTo(CLOCKS_APART) > 0) {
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
                  + " the others': set it",
              "the clock of node " + number + " is right again"));
    }
  }

  /// Where some nodes archive and others do not, what the others lead cannot be restored.
  private List<Problem> withoutArchive(SortedMap<Long, Peers.Standing> steady) {
    List<Problem> problems = new ArrayList<>();
    if (steady.values().stream().anyMatch(each -> each.about().archiving() != null)) {
      steady.forEach((identity, standing) -> {
        About about = standing.about();
        if (about.reportsKeysAndArchive()
            && about.archiving() == null
            && !zones.of(identity).isEmpty()) {
          String node = "node " + NodeIdentity.node(identity);
          problems.add(
              new Problem(
                  "archive of " + node,
                  "missing",
                  node
                      + " has no archive, so what it leads can be neither backed up nor restored:"
                      + " give all nodes the same --archive",
                  node + " has an archive like the others"));
        }
      });
    }
    return problems;
  }

  /// Where this process was told another zone of a node than the region has it.
  private List<Problem> otherwiseTold() {
    List<Problem> problems = new ArrayList<>();
    SortedMap<Integer, Roster.Place> said = zones.said().nodes();
    zones
        .told()
        .nodes()
        .forEach((number, told) -> {
          Roster.@Nullable Place known = said.get(number);
          if (known != null && !known.zone().equals(told.zone())) {
            problems.add(
                new Problem(
                    "zone of node " + number,
                    "disputed",
                    "node "
                        + number
                        + " is in zone "
                        + known.zone()
                        + " as it says itself, and in zone "
                        + told.zone()
                        + " by the list that this node was told: correct --nodes",
                    "all agree on the zone of node " + number));
          }
        });
    return problems;
  }

  private Problem away(Absence absence) {
    String node = "node " + absence.node();
    return new Problem(
        node,
        absence.why().kind().toString(),
        String.format(
            Locale.ROOT,
            "%s (zone %s) is away since %s, %s: %s",
            node,
            zones.zones().getOrDefault(absence.node(), "unknown"),
            absence.since(),
            absence.why().kind(),
            absence.why().sentence()),
        node + " is connected");
  }
}
