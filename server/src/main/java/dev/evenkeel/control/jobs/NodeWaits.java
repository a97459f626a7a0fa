package dev.evenkeel.control.jobs;

import dev.evenkeel.cluster.catalogue.Job;
import dev.evenkeel.cluster.catalogue.JobStatus;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.platform.task.JobMeters.Reading;
import dev.evenkeel.replication.replica.StorageReplica;
import dev.evenkeel.replication.storagenode.StorageNode;
import dev.evenkeel.replication.storagenode.ZonePlacement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the waits for missing nodes as jobs. Only a group's leader knows whether the group waits,
/// so the leaders report their waits as readings:
///
/// ```
/// "wait N" or "restart N"   the number of groups, and when the absence began
/// "wait N until"            when the wait ends
/// "wait N no spare"         present if no other node can take one of the replicas
/// ```
final class NodeWaits {
  private NodeWaits() {}

  static List<Reading> readings(StorageNode node, Zones zones, long nowMillis) {
    ZonePlacement placement = new ZonePlacement(zones);
    Set<Long> reachable = new HashSet<>(node.messenger().connected());
    reachable.removeIf(peer -> !node.isReachable(peer));
    reachable.add(node.self());
    Map<Long, Long> groups = new TreeMap<>();
    Set<Long> irreplaceable = new HashSet<>();
    for (StorageReplica replica : node.replicas()) {
      if (!replica.serves()) {
        continue;
      }
      Configuration configuration = replica.configuration();
      for (Member member : configuration.members()) {
        if (member.waits() || (member.node() != node.self() && !node.isReachable(member.node()))) {
          groups.merge(member.awaited(), 1L, Long::sum);
          if (!placement.canReplace(configuration, member, reachable)) {
            irreplaceable.add(member.awaited());
          }
        }
      }
    }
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
              if (irreplaceable.contains(absent)) {
                readings.add(new Reading(noSpareMeter(number), 0));
              }
            }));
    return readings;
  }

  private static String untilMeter(int node) {
    return "wait " + node + " until";
  }

  private static String noSpareMeter(int node) {
    return "wait " + node + " no spare";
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
    boolean isOne = groups.doneBytes() == 1;
    String replicas = groups.doneBytes() + (isOne ? " replica" : " replicas");
    String reason =
        readings.containsKey(noSpareMeter(node))
            ? "the node must return, because no other node can take its " + replicas
            : replicas
                + (isOne ? " is" : " are")
                + " rebuilt on other nodes only if the node has not returned by "
                + Instant.ofEpochSecond(until.sinceMillis() / 1_000);
    return Optional.of(
        JobStatus.running(0, kind, Job.Subject.node(node), groups.sinceMillis(), "")
            .withProblem(reason));
  }
}
