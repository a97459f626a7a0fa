package dev.evenkeel.node;

import dev.evenkeel.catalogue.ReservedGroups;
import dev.evenkeel.catalogue.SystemPartition;
import dev.evenkeel.message.About;
import dev.evenkeel.message.Roster;
import dev.evenkeel.routing.Zones;
import dev.evenkeel.rpc.Absence;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.Outlook;
import dev.evenkeel.storagenode.Peers;
import dev.evenkeel.storagenode.StorageNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What is wrong in the region, as the storage nodes of this process see it, and what to do.
final class RegionHealth {
  private static final int GROUPS_NAMED = 10;

  /// Clocks may differ by so much.
  private static final Duration CLOCKS_APART = Duration.ofSeconds(10);

  private final Zones zones;
  private final List<StorageNode> nodes;
  private final RegionFleet fleet;

  /// How the region is, in a word.
  enum State {
    /// Every group goes on, and would without any one zone.
    SOUND("sound"),
    /// Every group goes on; some would not without a certain zone.
    AT_RISK("at risk"),
    /// Some groups stand still.
    FAILING("failing");

    private final String text;

    State(String text) {
      this.text = text;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /// Something that is wrong.
  ///
  /// @param subject what it is about; there is one problem of a subject at a time
  /// @param kind what it is; the same for as long as nothing changes that is worth a line in the
  ///   log
  /// @param sentence for people
  /// @param over for people, once there is no problem of that subject any more
  record Problem(String subject, String kind, String sentence, String over) {}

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

  /// Looks at every group of every node in this process; where that has none, at whether it reaches
  /// those who lead.
  Report report() {
    return fleet.onlyRoutes() ? ofRoutes() : ofReplicas();
  }

  private Report ofRoutes() {
    SortedMap<Integer, Integer> unreached = fleet.unreached();
    int groups = unreached.values().stream().mapToInt(Integer::intValue).sum();
    List<Problem> problems = new ArrayList<>();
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
    nodes.forEach(node -> node.messenger().absences().forEach(each -> problems.add(away(each))));
    boolean serves = groups == 0 || 2 * groups < fleet.groups();
    State calm = problems.isEmpty() ? State.SOUND : State.AT_RISK;
    return new Report(groups == 0 ? calm : State.FAILING, problems, serves);
  }

  private Report ofReplicas() {
    SortedSet<Long> stopped = new TreeSet<>();
    SortedMap<String, SortedSet<Long>> endangered = new TreeMap<>();
    for (StorageNode node : nodes) {
      Outlook outlook = node.outlook(zones);
      stopped.addAll(outlook.stopped());
      outlook
          .endangered()
          .forEach((zone, groups) ->
              endangered.computeIfAbsent(zone, _ -> new TreeSet<>()).addAll(groups));
    }
    List<Problem> problems = new ArrayList<>();
    if (!stopped.isEmpty()) {
      problems.add(stopped(stopped));
    }
    nodes.forEach(node -> node.messenger().absences().forEach(each -> problems.add(away(each))));
    SortedMap<Long, Peers.Standing> steady = nodes.getFirst().peers().steady();
    steady.forEach((node, standing) -> ailing(node, standing, problems));
    problems.addAll(withoutArchive(steady));
    problems.addAll(otherwiseTold());
    endangered.forEach((zone, groups) -> problems.add(endangered(zone, groups)));
    State calm = endangered.isEmpty() ? State.SOUND : State.AT_RISK;
    return new Report(stopped.isEmpty() ? calm : State.FAILING, problems);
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

  private static Problem stopped(SortedSet<Long> groups) {
    return new Problem(
        "groups",
        "stand still",
        text(groups)
            + " can be neither written nor read consistently: most of the members are away:"
            + " bring those nodes back, with their data directories",
        "every group has most of its members again");
  }

  private static Problem endangered(String zone, SortedSet<Long> groups) {
    return new Problem(
        "zone " + zone,
        "must not be lost",
        "the loss of zone "
            + zone
            + " would stop "
            + text(groups)
            + ": bring back the nodes that are away, or add one in another zone",
        "the region would survive the loss of zone " + zone);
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

  /// Says which groups: those that every region has by what they hold, the others by number, as in
  /// `GET /status`.
  private static String text(SortedSet<Long> groups) {
    SequencedSet<String> names = new LinkedHashSet<>();
    if (groups.contains(SystemPartition.ID)) {
      names.add("the catalogue");
    }
    if (groups.last() >= ReservedGroups.LEDGER) {
      names.add("transactions");
    }
    List<Long> others = groups.stream().filter(group -> !ReservedGroups.has(group)).toList();
    others.stream().limit(GROUPS_NAMED).forEach(group -> names.add(String.valueOf(group)));
    return groups.size()
        + (groups.size() == 1 ? " group (" : " groups (")
        + String.join(", ", names)
        + (others.size() > GROUPS_NAMED ? ", …)" : ")");
  }
}
