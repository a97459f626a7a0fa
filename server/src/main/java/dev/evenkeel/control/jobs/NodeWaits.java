package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.task.JobMeters.Reading;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the waits for missing nodes as jobs. Only a group's leader knows whether the group waits,
/// so the leaders report their waits as readings:
///
/// ```
/// "wait N" or "restart N"   the number of groups, and when the absence began
/// "wait N until"            when the wait ends
/// ```
final class NodeWaits {
  private NodeWaits() {}

  static List<Reading> readings(StorageNode node, long nowMillis) {
    Map<Long, Long> groups =
        node.replicas().stream()
            .filter(StorageReplica::serves)
            .flatMap(replica -> replica.configuration().members().stream())
            .filter(member ->
                member.waits()
                    || (member.node() != node.self() && !node.isReachable(member.node())))
            .collect(Collectors.groupingBy(Member::awaited, TreeMap::new, Collectors.counting()));

    List<Reading> readings = new ArrayList<>();
    groups.forEach((absent, count) ->
        node.healer()
            .absences()
            .waitFor(absent)
            .ifPresent(wait -> {
              int number = NodeIdentity.node(absent);
              readings.add(
                  new Reading(
                      (wait.isRestart() ? "restart " : "wait ") + number,
                      count,
                      0,
                      nowMillis - wait.elapsed().toMillis()));
              readings.add(
                  new Reading(untilMeter(number), 0, 0, nowMillis + wait.remaining().toMillis()));
            }));
    return readings;
  }

  private static String untilMeter(int node) {
    return "wait " + node + " until";
  }

  /// Returns the job of a node, if any group waits for it.
  static Optional<JobStatus> job(int node, Map<String, Reading> readings) {
    @Nullable Reading until = readings.get(untilMeter(node));
    if (until == null) {
      return Optional.empty();
    }

    String kind = readings.containsKey("restart " + node) ? "restart" : "wait";
    Reading groups =
        Stream.of("restart ", "wait ")
            .flatMap(each -> Stream.ofNullable(readings.get(each + node)))
            .reduce(Reading::plus)
            .orElse(until);
    return Optional.of(
        JobStatus.running(0, kind, Job.Subject.node(node), groups.sinceMillis(), "")
            .withProblem(
                groups.doneBytes()
                    + (groups.doneBytes() == 1 ? " replica is" : " replicas are")
                    + " rebuilt on other nodes only if the node has not returned by "
                    + Instant.ofEpochSecond(until.sinceMillis() / 1_000)));
  }
}
