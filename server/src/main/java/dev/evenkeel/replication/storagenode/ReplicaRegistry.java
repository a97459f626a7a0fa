package dev.evenkeel.replication.storagenode;

import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.replication.replica.StorageReplica;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The replicas of a node, indexed by group and by table. Thread-safe.
final class ReplicaRegistry {
  /// Sorted by group, for iteration.
  private final NavigableMap<Long, StorageReplica> byGroup = new ConcurrentSkipListMap<>();

  /// The same replicas in a hash map, for the lookup that every message needs.
  private final Map<Long, StorageReplica> lookup = new ConcurrentHashMap<>();

  private final Map<Long, Set<StorageReplica>> byTable = new ConcurrentHashMap<>();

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
    byTable
        .computeIfAbsent(replica.partition().table(), _ -> ConcurrentHashMap.newKeySet(1))
        .add(replica);
    byGroup.put(replica.group(), replica);
    lookup.put(replica.group(), replica);
  }

  /// @return whether the replica was the one registered for its group
  boolean remove(StorageReplica replica) {
    boolean isRemoved = byGroup.remove(replica.group(), replica);
    if (isRemoved) {
      lookup.remove(replica.group(), replica);
      byTable.computeIfPresent(
          replica.partition().table(),
          (_, all) -> {
            all.remove(replica);
            return all.isEmpty() ? null : all;
          });
    }
    return isRemoved;
  }

  void clear() {
    byGroup.clear();
    lookup.clear();
    byTable.clear();
  }

  /// Whether a replica of another group owns items of the partition. That can only be an ancestor
  /// whose split has not been applied on this node yet.
  boolean isOwnedByAnother(Partition partition) {
    return byTable.getOrDefault(partition.table(), Set.of()).stream()
        .anyMatch(replica ->
            replica.group() != partition.group()
                && !replica.state().isSplit()
                && PartitionKeys.overlap(replica.partition(), partition));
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
