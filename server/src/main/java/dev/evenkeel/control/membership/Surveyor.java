package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.catalogue.DeletedTables;
import dev.evenkeel.cluster.catalogue.SystemPartition;
import dev.evenkeel.cluster.catalogue.Tombstones;
import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.message.MonitoringMessage;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableIndex;
import dev.evenkeel.replication.storagenode.StorageNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Takes a [Survey]: reads the catalogue, then requests the inventory of every storage node.
public final class Surveyor {
  private final RegionView region;
  private final DeletedTables deleted;
  private final Tombstones tombstones;
  private final StorageNodeClient client;

  public Surveyor(RegionView region, DeletedTables deleted, Tombstones tombstones) {
    this.region = region;
    this.deleted = deleted;
    this.tombstones = tombstones;
    this.client = new StorageNodeClient(region.localNodes());
  }

  /// A table, a global index or a system table.
  private record Listed(Partitioning partitioning, boolean isInUse) {}

  /// Takes a survey. Blocks. Nodes that do not respond are omitted from the result.
  ///
  /// @throws dev.evenkeel.data.model.ApiException if the catalogue cannot be read
  public Survey survey() {
    List<Listed> listed = listed();
    Map<Long, Inventory> nodes = inventories();
    Map<Long, Survey.Group> groups = new TreeMap<>();
    for (Listed each : listed) {
      Partitioning partitioning = each.partitioning;
      for (long number : partitioning.groups()) {
        groups.put(number, group(number, each.isInUse, false, nodes));
      }
      for (Partition parent : partitioning.retained()) {
        groups.put(parent.group(), group(parent.group(), each.isInUse, true, nodes));
      }
      for (Split split : partitioning.planned()) {
        // The replicas carry out a split before the catalogue records it.
        Survey.Group parent = groups.get(split.parent());
        if (parent != null && parent.isSplitParent()) {
          split
              .children()
              .forEach(child -> groups.put(child, group(child, each.isInUse, false, nodes)));
        }
      }
    }
    // A group is recorded as dropped before its replicas are deleted, and removed from the
    // catalogue only afterwards.
    tombstones.among(groups.keySet()).forEach(groups::remove);
    return new Survey(nodes, List.copyOf(groups.values()));
  }

  private List<Listed> listed() {
    region.catalogue().refresh();
    List<Listed> listed = new ArrayList<>();
    listed.add(new Listed(new Partitioning(SystemPartition.ID, 1), true));
    listed.add(new Listed(region.catalogue().ledger(), true));
    for (Table table : region.catalogue().tables()) {
      listed.add(new Listed(table.schema().partitioning(), table.servesItems()));
      for (TableIndex index : table.derivedState().globalIndexes()) {
        boolean isInUse = table.servesItems() && (index.serves() || index.backfilling());
        listed.add(new Listed(index.definition().partitioning(), isInUse));
      }
    }
    // The streams of a deleted table stay readable.
    deleted.all().forEach(table -> listed.add(new Listed(table.schema().partitioning(), true)));
    return listed;
  }

  private Map<Long, Inventory> inventories() {
    StorageNode self = region.localNodes().first();
    List<Long> reachable = new ArrayList<>();
    for (long node : new TreeSet<>(region.connected())) {
      boolean isLocal = region.localNodes().stream().anyMatch(each -> each.self() == node);
      if (!region.zones().of(node).isEmpty() && (isLocal || self.isReachable(node))) {
        reachable.add(node);
      }
    }
    Map<Long, Inventory> nodes = new TreeMap<>();
    client
        .send(reachable, new MonitoringMessage.GetInventory())
        .forEach((node, response) -> {
          if (response.join() instanceof MonitoringMessage.InventoryReport(var inventory)) {
            nodes.put(node, inventory);
          }
        });
    return nodes;
  }

  private static Survey.Group group(
      long number, boolean isInUse, boolean isListedAsParent, Map<Long, Inventory> nodes) {
    Map<Long, Inventory.Replica> replicas = new TreeMap<>();
    boolean isSplitParent = isListedAsParent;
    for (Map.Entry<Long, Inventory> node : nodes.entrySet()) {
      Inventory.@Nullable Replica replica = node.getValue().replicas().get(number);
      if (replica != null) {
        replicas.put(node.getKey(), replica);
        isSplitParent |= replica.state() == Inventory.State.SPLIT_PARENT;
      }
    }
    return new Survey.Group(number, isInUse, isSplitParent, replicas);
  }
}
