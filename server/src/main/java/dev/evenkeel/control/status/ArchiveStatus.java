package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Summarizes the archive's status from this process's own state and its peers' reports.
///
/// @param nodes the storage nodes in this process
/// @param own this process's report; null if it does not archive
public record ArchiveStatus(List<StorageNode> nodes, @Nullable Supplier<ArchiveReport> own) {
  /// Returns the status as a JSON object, which is empty if no node archives.
  String json() {
    SortedMap<Long, ArchiveReport> all = nodes.getFirst().peers().archiveReports();
    if (own != null) {
      all.put(nodes.getFirst().self(), own.get());
    }
    if (all.isEmpty()) {
      return "{}";
    }
    return String.format(
        Locale.ROOT,
        "{\"behindSeconds\":%d,\"rehearsed\":%s,\"compared\":%d,\"problem\":%s}",
        all.values().stream().mapToLong(ArchiveReport::lagSeconds).max().orElseThrow(),
        RegionStatus.text(lastVerified(all.values())),
        all.values().stream().mapToInt(ArchiveReport::compared).sum(),
        RegionStatus.text(problem(all)));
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

  /// Returns the first problem reported by any node, or an empty string.
  private static String problem(SortedMap<Long, ArchiveReport> all) {
    for (Map.Entry<Long, ArchiveReport> each : all.entrySet()) {
      String problem = each.getValue().problem();
      if (!problem.isEmpty()) {
        return problem + " (node " + NodeIdentity.node(each.getKey()) + ")";
      }
    }
    return "";
  }
}
