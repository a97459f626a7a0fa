package dev.evenkeel.control.health;

import dev.evenkeel.cluster.catalogue.ReservedGroups;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.SortedSet;

/// Builds the problem messages of a [HealthAssessment].
public final class HealthProblems {
  /// The beginnings of three kinds of subject.
  public static final String LOSS_OF = "loss of ";

  public static final String REPLICAS_OF = "replicas of ";

  public static final String WAIT_FOR = "wait for ";

  private static final int GROUPS_NAMED = 10;

  private HealthProblems() {}

  public static Problem unavailable(SortedSet<Long> groups) {
    return new Problem(
        "groups",
        "unavailable",
        text(groups)
            + " can be neither written nor read consistently: bring back the nodes that are"
            + " unreachable, with their data directories, and free space on full disks; if their data is"
            + " lost, see 'evenkeel recover --help'",
        "every group is available again");
  }

  /// Like [#unavailable], for groups that have a quorum.
  static Problem electing(SortedSet<Long> groups) {
    return new Problem(
        "groups",
        "unavailable",
        text(groups)
            + " can be neither written nor read consistently until a leader is elected, which takes a few seconds: if this lasts, check the network and bring back the nodes that are unreachable",
        "every group is available again");
  }

  /// Reports groups that would not survive the loss of a failure domain, such as `zone a` or `node
  /// 1`.
  ///
  /// @param isPassing whether all these groups only wait for a node to return or a replica to catch
  ///   up
  static Problem atRisk(String domain, SortedSet<Long> groups, boolean isPassing) {
    return new Problem(
        LOSS_OF + domain,
        "must not be lost",
        "the loss of "
            + domain
            + (isPassing
                ? " would leave too few complete replicas of "
                    + text(groups)
                    + ": stop no node there until all replicas are complete again"
                : " would stop "
                    + text(groups)
                    + ": repair failed nodes, disks or network links, wait for replicas that are being rebuilt, or add a node"),
        "the region would survive the loss of " + domain);
  }

  /// The wait for a missing node.
  ///
  /// @param isRestart whether the node has permission to stop
  record Absence(boolean isRestart, Instant until) {}

  /// @param canRebuild whether other nodes can take the replicas once the wait has ended
  static Problem absent(int node, Absence absence, SortedSet<Long> groups, boolean canRebuild) {
    String state = "node " + node + (absence.isRestart ? " is restarting" : " is missing");
    String outlook =
        canRebuild
            ? "; its replicas of "
                + text(groups)
                + " are rebuilt on other nodes only if it has not returned by "
                + absence.until.truncatedTo(ChronoUnit.SECONDS)
            : ", and no other node can take its replicas of " + text(groups);
    return new Problem(
        WAIT_FOR + "node " + node,
        "waiting",
        (canRebuild || absence.isRestart ? "" : "start the node: ") + state + outlook,
        "no group waits for node " + node + " any more");
  }

  static Problem incomplete(int node, SortedSet<Long> groups) {
    return new Problem(
        REPLICAS_OF + "node " + node,
        "incomplete",
        "node " + node + " is still rebuilding or catching up " + text(groups),
        "the replicas of node " + node + " are complete");
  }

  static String dependOnNode(SortedSet<Long> groups) {
    return "too few complete replicas would remain for " + text(groups);
  }

  /// Formats a set of groups. System groups are named by their purpose and other groups by number,
  /// as in `GET /status`.
  public static String text(SortedSet<Long> groups) {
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
