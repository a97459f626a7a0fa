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
  /// The clock offset above which a problem is reported.
  private static final Duration CLOCKS_APART = Duration.ofSeconds(10);

  private final Zones zones;
  private final List<StorageNode> nodes;
  private final RegionFleet fleet;

  /// The region's health at one point in time.
  ///
  /// @param problems all current problems, most severe first
  /// @param serves whether clients should send requests to this process
  record Report(State state, List<Problem> problems, boolean serves) {
    Report(State state, List<Problem> problems) {
      this(state, problems, true);
    }

    /// Returns the details shown by `GET /health`.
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

  RegionHealth(Zones zones, List<StorageNode> nodes, RegionFleet fleet) {
    this.fleet = fleet;
    this.zones = zones;
    this.nodes = nodes;
  }

  Report report(HealthVerdict verdict) {
    List<Problem> problems = new ArrayList<>(verdict.problems());
    // Unreachable nodes usually cause the other problems, so list them before the at-risk warnings.
    int place = verdict.state() == State.AT_RISK ? 0 : Math.min(1, problems.size());
    problems.addAll(place, problemsOfNodes());
    if (verdict.state() == State.UNKNOWN) {
      // Without a verdict, at least report the groups for which this process cannot reach a quorum.
      SortedSet<Long> stopped = new TreeSet<>();
      nodes.forEach(node -> stopped.addAll(node.outlook(zones).stopped()));
      if (!stopped.isEmpty()) {
        problems.add(HealthProblems.unavailable(stopped));
      }
    }
    boolean serves = !fleet.onlyRoutes() || reachesMostLeaders(problems);
    return new Report(verdict.state(), problems, serves);
  }

  /// Whether this router reaches the leaders of most groups. Adds to `problems` if any leader is
  /// unreachable.
  private boolean reachesMostLeaders(List<Problem> problems) {
    SortedMap<Integer, Integer> unreached = fleet.unreached();
    int groups = unreached.values().stream().mapToInt(Integer::intValue).sum();
    if (groups > 0) {
      problems.add(
          new Problem(
              "routes",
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
    nodes.forEach(node -> node.messenger().absences().forEach(each -> problems.add(away(each))));
    SortedMap<Long, Peers.Standing> steady = nodes.getFirst().peers().steady();
    steady.forEach((node, standing) -> ailing(node, standing, problems));
    problems.addAll(withoutArchive(steady));
    problems.addAll(otherwiseTold());
    return problems;
  }

  /// Adds the disk and clock problems of a connected node.
  private void ailing(long identity, Peers.Standing standing, List<Problem> problems) {
    int number = NodeIdentity.node(identity);
    String node = "node " + number + " (zone " + standing.about().zone() + ")";
    if (standing.disks().full()) {
      problems.add(
          new Problem(
              "disk of node " + number,
              "full",
              node + " has a full disk and rejects writes: free up disk space",
              "node " + number + " has free disk space again"));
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
                  + " has slow log writes, so other nodes lead where possible: check its disk",
              "node " + number + " no longer has slow log writes"));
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
                  + " the other nodes: synchronize it",
              "the clock of node " + number + " is synchronized again"));
    }
  }

  /// Reports nodes without an archive when other nodes have one, because the groups they lead
  /// cannot be restored.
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
                      + " has no archive, so the groups it leads cannot be backed up or restored:"
                      + " give all nodes the same --archive",
                  node + " has an archive like the others"));
        }
      });
    }
    return problems;
  }

  /// Reports nodes whose zone in this process's configuration differs from their registered zone.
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
                        + " reports zone " + known.zone() + " but is configured here with zone " + told.zone() + ": correct --nodes",
                    "all nodes agree on the zone of node " + number));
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
            "%s (zone %s) has been unreachable since %s, %s: %s",
            node,
            zones.zones().getOrDefault(absence.node(), "unknown"),
            absence.since(),
            absence.why().kind(),
            absence.why().sentence()),
        node + " is connected");
  }
}
