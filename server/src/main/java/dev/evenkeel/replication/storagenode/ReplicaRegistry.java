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

  /// Whether an ancestor of the partition has a replica here that has not applied its split yet.
  /// That replica will open its children itself.
  boolean hasUnsplitAncestor(Partition partition) {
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
    return false;
  }

  /// Whether a descendant of the partition has a replica here, which may be a copy of a split one.
  boolean hasDescendant(Partition partition) {
    @Nullable Partition next = byKey.higherKey(partition);
    return next != null && PartitionKeys.overlap(next, partition);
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
