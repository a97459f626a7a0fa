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

/// What a process says of the region's archive: its own part, and what other nodes say of theirs.
///
/// @param nodes the storage nodes of this process
/// @param own null where it archives nothing
record ArchiveStatus(List<StorageNode> nodes, @Nullable Supplier<Archiving> own) {
  /// As an object of JSON; empty where nobody archives.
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

  /// The latest of all rehearsals; empty for none.
  private static String rehearsed(Collection<Archiving> all) {
    return all.stream()
        .filter(each -> each.compared() > 0)
        .map(each -> Instant.ofEpochMilli(each.rehearsedMillis()))
        .max(Instant::compareTo)
        .map(Instant::toString)
        .orElse("");
  }

  /// The first of any node; empty for none.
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
