package dev.evenkeel.storagenode;

import dev.evenkeel.routing.Zones;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Caches a node's [Outlook] and recomputes it only when its groups or connections change.
/// Thread-safe.
final class OutlookCache {
  private volatile @Nullable Entry last;

  private record Entry(long changes, Set<Long> heard, Set<Long> reached, Outlook outlook) {}

  /// @param changes a counter that increases whenever the node's groups or their members may have
  ///     changed
  Outlook get(StorageNode node, Zones zones, long changes) {
    Set<Long> heard = Outlook.heard(node);
    Set<Long> reached = Outlook.reached(node);
    @Nullable Entry entry = last;
    if (entry == null
        || entry.changes != changes
        || !entry.heard.equals(heard)
        || !entry.reached.equals(reached)) {
      entry = new Entry(changes, heard, reached, Outlook.of(node, zones, heard, reached));
      last = entry;
    }
    return entry.outlook;
  }
}
