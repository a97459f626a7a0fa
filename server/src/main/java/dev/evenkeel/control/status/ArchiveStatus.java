package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.cluster.message.HealthVerdict.Problem;
import dev.evenkeel.cluster.message.NodeReport;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.data.admin.StatusReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.replication.storagenode.LocalNodes;
import dev.evenkeel.replication.storagenode.Peers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Summarizes the archive's status from this process's own state and its peers' reports.
///
/// @param nodes the storage nodes in this process
/// @param own returns this process's report, or null if it has none
public record ArchiveStatus(LocalNodes nodes, Supplier<@Nullable ArchiveReport> own) {
  /// Returns the report of each node that archives, by ID.
  SortedMap<Long, ArchiveReport> all() {
    SortedMap<Long, ArchiveReport> all = nodes.peers().archiveReports();
    @Nullable ArchiveReport report = own.get();
    if (report != null) {
      all.put(nodes.self(), report);
    }
    return all;
  }

  /// Whether any node has found the archive full.
  public boolean isFull() {
    return all().values().stream().anyMatch(ArchiveReport::isFull);
  }

  public List<Problem> problems() {
    String problem = problem();
    return problem.isEmpty()
        ? List.of()
        : List.of(
            new Problem(
                "archive",
                isFull() ? "full" : "impaired",
                JsonOut.singleLine(problem),
                "the archive has no known problem"));
  }

  /// Reports nodes without an archive when other nodes have one, because the groups they lead
  /// cannot be restored.
  List<Problem> nodesWithout(Zones zones) {
    SortedMap<Long, Peers.NodeStatus> steady = nodes.peers().stable();
    List<Problem> problems = new ArrayList<>();
    if (steady.values().stream().anyMatch(each -> each.report().archiveReport() != null)) {
      steady.forEach((identity, status) -> {
        NodeReport report = status.report();
        if (report.isReported()
            && report.archiveReport() == null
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

  /// Writes the status into the current object. Writes nothing if no node archives.
  StatusReport.Archive describe() {
    SortedMap<Long, ArchiveReport> all = all();
    if (all.isEmpty()) {
      return StatusReport.Archive.NONE;
    }
    return new StatusReport.Archive(
        all.values().stream().mapToLong(ArchiveReport::lagSeconds).max().orElseThrow(),
        lastVerified(all.values()),
        all.values().stream().mapToInt(ArchiveReport::compared).sum(),
        JsonOut.singleLine(problem()),
        isFull());
  }

  /// Returns the time of the latest archive verification on any node, or an empty string.
  private static String lastVerified(Collection<ArchiveReport> all) {
    return all.stream()
        .filter(each -> each.compared() > 0)
        .map(each -> Instant.ofEpochMilli(each.verifiedMillis()))
        .max(Instant::compareTo)
        .map(Instant::toString)
        .orElse("");
  }

  /// Returns the first problem reported by any node, or an empty string. A full archive comes
  /// first.
  String problem() {
    return nodeProblems().stream().findFirst().orElse("");
  }

  /// Returns each distinct problem, with the first node that reports it.
  List<String> nodeProblems() {
    Map<String, Integer> first = new LinkedHashMap<>();
    all().entrySet().stream()
        .filter(each -> !each.getValue().problem().isEmpty())
        .sorted(Comparator.comparing(each -> !each.getValue().isFull()))
        .forEach(
            each -> first.putIfAbsent(each.getValue().problem(), NodeIdentity.node(each.getKey())));
    return first.entrySet().stream()
        .map(each -> each.getKey() + " (node " + each.getValue() + ")")
        .toList();
  }
}
