package dev.evenkeel.control.monitor;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.control.availability.InternalTables;
import dev.evenkeel.control.membership.RegionReplicas;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.codec.StoredKeys;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.InternalTable;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Table;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Keeps enough partitions in [InternalTable#CANARY] for every node to lead one, and finds the keys
/// that reach each node. The rebalancer spreads the leaders, as for any table. Methods block.
final class CanaryTable {
  /// With fewer partitions per node, placement can leave a node without one that it could lead.
  private static final int PARTITIONS_PER_NODE = 2;

  private final InternalTables tables;
  private final Zones zones;
  private final RegionReplicas replicas;

  CanaryTable(InternalTables tables, Zones zones, RegionReplicas replicas) {
    this.tables = tables;
    this.zones = zones;
    this.replicas = replicas;
  }

  @Nullable Table find() {
    return tables.find(InternalTable.CANARY);
  }

  /// Creates the table. If the cluster has outgrown it, replaces it, because its items have no
  /// value.
  void maintain() {
    int needed = Math.min(Partitioning.COUNT_MAX, PARTITIONS_PER_NODE * zones.zones().size());
    @Nullable Table table = find();
    if (table == null) {
      tables.create(InternalTable.CANARY, needed);
    } else if (table.schema().partitioning().count() < needed) {
      tables.catalogue().replace(table, table.with(Table.Status.DELETING));
    }
  }

  /// Returns a partition key for each node that leads a partition of the table. Node 0 stands for a
  /// partition whose leader is unknown.
  SortedMap<Integer, String> keys(Table table) {
    Partitioning partitioning = table.schema().partitioning();
    Set<Long> groups = new HashSet<>();
    SortedMap<Integer, String> keys = new TreeMap<>();
    // A split can make a partition too narrow to find a key for.
    for (int i = 0; groups.size() < partitioning.count() && i < 50 * partitioning.count(); i++) {
      String key = "key-" + i;
      long group =
          PartitionKeys.group(
              partitioning, StoredKeys.item(table.id(), new AttributeValue.S(key), null));
      if (groups.add(group)) {
        keys.putIfAbsent(replicas.place(group, zones).leader(), key);
      }
    }
    return keys;
  }
}
