package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.HealthVerdict.State;
import dev.evenkeel.control.health.HealthProblems;
import dev.evenkeel.replication.storagenode.Peers;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Decides what the absence of a problem from a health report means. A problem also disappears when
/// its subject can no longer be checked, so a recovery needs evidence.
///
/// @param members the numbers of the cluster's storage nodes
/// @param stable the status of the processes that have been reachable for a while, by number
record Recoveries(State state, Set<Integer> members, Map<Integer, Peers.NodeStatus> stable) {
  private static final Pattern OF_NODE = Pattern.compile("(?:.* )?node (\\d{1,9})");

  /// Returns the line that ends the problem, or nothing if the problem may still exist.
  Optional<String> of(Problem problem) {
    String subject = problem.subject();
    Matcher node = OF_NODE.matcher(subject);
    boolean isChecked = state != State.UNKNOWN;
    if (subject.startsWith(HealthProblems.LOSS_OF) || subject.equals(RegionHealth.ROUTES)) {
      // These checks skip unavailable groups.
      isChecked &= state != State.FAILING;
    } else if (node.matches()) {
      int number = Integer.parseInt(node.group(1));
      Peers.@Nullable NodeStatus status = stable.get(number);
      if (status == null) {
        return members.contains(number)
            ? Optional.empty()
            : Optional.of(
                "node " + number + " is not a member of the cluster, and is no longer checked");
      }
      // Only the verdict counts replicas, and only on writable nodes.
      isChecked =
          !subject.startsWith(HealthProblems.REPLICAS_OF)
              || (isChecked
                  && state != State.FAILING
                  && !status.disks().full()
                  && !status.disks().stalled());
    }
    return isChecked ? Optional.of(problem.resolvedMessage()) : Optional.empty();
  }
}
