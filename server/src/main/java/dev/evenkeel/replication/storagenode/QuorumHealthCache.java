package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.routing.Zones;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Caches a node's [QuorumHealth] and recomputes it only when its groups or connections change.
/// Thread-safe.
final class QuorumHealthCache {
  private volatile @Nullable Entry last;

  private record Entry(long changes, Set<Long> direct, Set<Long> reachable, QuorumHealth health) {}

  /// @param changes a counter that increases whenever the node's groups or their members may have
  ///   changed
  QuorumHealth get(StorageNode node, Zones zones, long changes) {
    Set<Long> direct = QuorumHealth.directlyReachable(node);
    Set<Long> reachable = QuorumHealth.reachable(node);
    @Nullable Entry entry = last;
    if (entry == null
        || entry.changes != changes
        || !entry.direct.equals(direct)
        || !entry.reachable.equals(reachable)) {
      entry =
          new Entry(changes, direct, reachable, QuorumHealth.of(node, zones, direct, reachable));
      last = entry;
    }
    return entry.health;
  }
}
