package dev.evenkeel.control.status;

import dev.evenkeel.cluster.message.ArchiveReport;
import dev.evenkeel.engine.rpc.NodeIdentity;
import dev.evenkeel.frontend.api.wire.JsonOut;
import dev.evenkeel.replication.storagenode.LocalNodes;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Summarizes the archive's status from this process's own state and its peers' reports.
///
/// @param nodes the storage nodes in this process
/// @param own this process's report; null if it does not archive
public record ArchiveStatus(LocalNodes nodes, @Nullable Supplier<ArchiveReport> own) {
  /// Writes the status into the current object. Writes nothing if no node archives.
  void write(JsonOut out) {
    SortedMap<Long, ArchiveReport> all = nodes.peers().archiveReports();
    if (own != null) {
      all.put(nodes.self(), own.get());
    }
    if (all.isEmpty()) {
      return;
    }
    out.number(
            "behindSeconds",
            all.values().stream().mapToLong(ArchiveReport::lagSeconds).max().orElseThrow())
        .string("rehearsed", lastVerified(all.values()))
        .number("compared", all.values().stream().mapToInt(ArchiveReport::compared).sum())
        .string("problem", JsonOut.singleLine(problem(all)));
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
