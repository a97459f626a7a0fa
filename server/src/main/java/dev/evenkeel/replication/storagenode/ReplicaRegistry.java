package dev.evenkeel.replication.storagenode;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The replicas of a node, indexed by group and by key. Thread-safe.
final class ReplicaRegistry {
  /// Sorted by group, for iteration.
  private final NavigableMap<Long, StorageReplica> byGroup = new ConcurrentSkipListMap<>();

  /// The same replicas in a hash map, for the lookup that every message needs.
  private final Map<Long, StorageReplica> lookup = new ConcurrentHashMap<>();

  /// The same replicas in key order.
  private final NavigableMap<Partition, StorageReplica> byKey =
      new ConcurrentSkipListMap<>(
          Comparator.comparingLong(Partition::table)
              .thenComparing(Partition::from)
              .thenComparingLong(Partition::group));

  @Nullable StorageReplica get(long group) {
    return lookup.get(group);
  }

  int size() {
    return lookup.size();
  }

  boolean has(long group) {
    return lookup.containsKey(group);
  }

  void add(StorageReplica replica) {
    byKey.put(replica.partition(), replica);
    byGroup.put(replica.group(), replica);
    lookup.put(replica.group(), replica);
  }

  /// @return whether the replica was the one registered for its group
  boolean remove(StorageReplica replica) {
    boolean isRemoved = byGroup.remove(replica.group(), replica);
    if (isRemoved) {
      lookup.remove(replica.group(), replica);
      byKey.remove(replica.partition(), replica);
    }
    return isRemoved;
  }

  void clear() {
    byGroup.clear();
    lookup.clear();
    byKey.clear();
  }

  /// Whether a replica of another group owns items of the partition. That can only be an ancestor
  /// whose split has not been applied on this node yet.
  boolean isOwnedByAnother(Partition partition) {
    // The ranges of unsplit replicas are disjoint, except while a parent's children are being
    // registered. The first child then starts at the same key as the parent.
    @Nullable Bytes nearest = null;
    for (StorageReplica replica : byKey.headMap(partition, false).descendingMap().values()) {
      Partition other = replica.partition();
      if (other.table() != partition.table()
          || (nearest != null && !nearest.equals(other.from()))) {
        break;
      }
      if (!replica.state().isSplit()) {
        if (other.overlaps(partition)) {
          return true;
        }
        nearest = other.from();
      }
    }
    for (StorageReplica replica : byKey.tailMap(partition, false).values()) {
      if (!PartitionKeys.overlap(replica.partition(), partition)) {
        break;
      }
      if (!replica.state().isSplit()) {
        return true;
      }
    }
    return false;
  }

  Collection<StorageReplica> all() {
    return Collections.unmodifiableCollection(byGroup.values());
  }

  /// Returns a live view of the replicas with higher group IDs, in order.
  Collection<StorageReplica> after(long group) {
    return Collections.unmodifiableCollection(byGroup.tailMap(group, false).values());
  }

  /// Returns a live view of the replicas by group.
  Map<Long, StorageReplica> view() {
    return Collections.unmodifiableMap(byGroup);
  }
}
