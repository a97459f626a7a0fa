package dev.evenkeel.node;

import dev.evenkeel.message.Archiving;
import dev.evenkeel.rpc.NodeIdentity;
import dev.evenkeel.storagenode.StorageNode;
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
record ArchiveStatus(List<StorageNode> nodes, @Nullable Supplier<Archiving> own) {
  /// Returns the status as a JSON object, which is empty if no node archives.
  String json() {
    SortedMap<Long, Archiving> all = nodes.getFirst().peers().archiving();
    if (own != null) {
      all.put(nodes.getFirst().self(), own.get());
    }
    if (all.isEmpty()) {
      return "{}";
    }
    return String.format(
        Locale.ROOT,
        "{\"behindSeconds\":%d,\"rehearsed\":%s,\"compared\":%d,\"problem\":%s}",
        all.values().stream().mapToLong(Archiving::behindSeconds).max().orElseThrow(),
        RegionStatus.text(rehearsed(all.values())),
        all.values().stream().mapToInt(Archiving::compared).sum(),
        RegionStatus.text(problem(all)));
  }

  /// Returns the time of the latest archive verification on any node, or an empty string.
  private static String rehearsed(Collection<Archiving> all) {
    return all.stream()
        .filter(each -> each.compared() > 0)
        .map(each -> Instant.ofEpochMilli(each.rehearsedMillis()))
        .max(Instant::compareTo)
        .map(Instant::toString)
        .orElse("");
  }

  /// Returns the first problem reported by any node, or an empty string.
  private static String problem(SortedMap<Long, Archiving> all) {
    for (Map.Entry<Long, Archiving> each : all.entrySet()) {
      String problem = each.getValue().problem();
      if (!problem.isEmpty()) {
        return problem + " (node " + NodeIdentity.node(each.getKey()) + ")";
      }
    }
    return "";
  }
}
