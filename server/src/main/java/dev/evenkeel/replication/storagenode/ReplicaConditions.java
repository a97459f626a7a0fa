package dev.evenkeel.replication.storagenode;

import dev.evenkeel.replication.replica.StorageReplica;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// Tracks which of a node's replicas need background maintenance, and whose writes the store is
/// rejecting. Thread-safe.
final class ReplicaConditions {
  private final Map<Long, StorageReplica> needingMaintenance = new ConcurrentSkipListMap<>();
  private final Set<Long> stalled = ConcurrentHashMap.newKeySet();

  void setNeedsMaintenance(StorageReplica replica, boolean needsMaintenance) {
    if (needsMaintenance) {
      needingMaintenance.put(replica.group(), replica);
    } else {
      needingMaintenance.remove(replica.group());
    }
  }

  void onDropped(long group) {
    needingMaintenance.remove(group);
  }

  /// Returns a live view, in group order.
  Collection<StorageReplica> needingMaintenance() {
    return Collections.unmodifiableCollection(needingMaintenance.values());
  }

  void setStalled(StorageReplica replica, boolean isStalled) {
    if (isStalled) {
      stalled.add(replica.group());
    } else {
      stalled.remove(replica.group());
    }
  }

  boolean isAnyStalled() {
    return !stalled.isEmpty();
  }
}
