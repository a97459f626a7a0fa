package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.Preload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The initial nodes of the groups of a table or index, stored in the system item
/// `placement/<number>`.
///
/// A single-partition table stores `nodes`, one per zone. A table with several partitions stores
/// `zones`, the nodes of each zone, and its groups are spread over them by group number. Groups
/// preloaded from a backup use `preloaded` instead of `zones`, so that a version without preloading
/// cannot open them empty.
///
/// @param byZone the region's nodes, grouped by zone
/// @param item the stored item
public record Placement(List<List<Long>> byZone, BinaryItem item) {
  /// Number of storage replicas per group, each in a different zone.
  private static final int REPLICAS_MAX = 3;

  private static final String PREFIX = "placement/";
  private static final String NODES = "nodes";
  private static final String ZONES = "zones";
  private static final String PRELOADED = "preloaded";

  /// Returns the table's placement, deciding it first if necessary. Blocks.
  ///
  /// @param known the region's nodes, grouped by zone
  /// @param preloads whether the groups are preloaded from a backup
  static Placement of(
      Partitioning table, SystemTable items, Supplier<List<List<Long>>> known, boolean preloads)
      throws IOException {
    Placement placed = find(table, items);
    if (placed == null) {
      items.putIf(decided(table, known.get(), preloads), null);
      placed = find(table, items);
    }
    if (placed == null) {
      throw new IOException("partition placement not found");
    }
    return placed;
  }

  /// Returns the table's placement, or null if none has been decided. Blocks.
  static @Nullable Placement find(Partitioning table, SystemTable items) {
    BinaryItem item = items.get(PREFIX + table.table());
    if (item == null) {
      return null;
    }
    if (item.get(NODES) instanceof L(var nodes)) {
      return new Placement(numbers(nodes).stream().map(List::of).toList(), item);
    }
    if (item.get(item.get(PRELOADED) == null ? ZONES : PRELOADED) instanceof L(var zones)) {
      List<List<Long>> byZone = new ArrayList<>();
      zones.forEach(zone -> byZone.add(zone instanceof L(var nodes) ? numbers(nodes) : List.of()));
      return new Placement(byZone, item);
    }
    throw new IllegalStateException("placement has no nodes");
  }

  /// Returns a group's initial members. For a single-partition table, these were chosen when the
  /// placement was decided and keep their order.
  Configuration initialConfiguration(long group) {
    List<Long> nodes =
        item.get(NODES) == null
            ? chooseNodes(byZone, group)
            : byZone.stream().map(List::getFirst).toList();
    return Configuration.first(
        nodes.stream().map(node -> new Member(node, Member.Kind.STORAGE)).toList());
  }

  boolean isPreloaded() {
    return item.get(PRELOADED) != null;
  }

  /// Returns the request that opens a group on its initial members.
  NodeMessage.Open openRequest(Partition partition) {
    Configuration first = initialConfiguration(partition.group());
    return isPreloaded()
        ? new NodeMessage.Open(partition, Preload.SLOT, true, first, Ballot.NONE, true)
        : new NodeMessage.Open(partition, 0, false, first);
  }

  /// Deletes the stored placement. Blocks.
  void delete(SystemTable items) {
    items.deleteIf(item);
  }

  /// Chooses one node per zone, rotating by group number to spread the groups. With fewer than
  /// three zones, a zone may provide several nodes.
  public static List<Long> chooseNodes(List<List<Long>> byZone, long group) {
    SequencedSet<Long> chosen = new LinkedHashSet<>();
    int largestZone = byZone.stream().mapToInt(List::size).max().orElse(0);
    for (int i = 0; i < largestZone * byZone.size() && chosen.size() < REPLICAS_MAX; i++) {
      List<Long> nodes = byZone.get(Math.floorMod(group + i, byZone.size()));
      chosen.add(nodes.get(Math.floorMod(group + i / byZone.size(), nodes.size())));
    }
    return List.copyOf(chosen);
  }

  private static BinaryItem decided(Partitioning table, List<List<Long>> byZone, boolean preloads) {
    Map<String, AttributeValue> item = new LinkedHashMap<>();
    item.put(SystemTable.KEY, new S(PREFIX + table.table()));
    item.put(SystemTable.VERSION, AttributeValue.N.of(1));
    if (table.count() == 1 && !preloads) {
      item.put(NODES, texts(chooseNodes(byZone, table.table())));
    } else {
      item.put(preloads ? PRELOADED : ZONES, new L(byZone.stream().map(Placement::texts).toList()));
    }
    return BinaryItem.of(item);
  }

  private static AttributeValue texts(List<Long> nodes) {
    return new L(nodes.stream().<AttributeValue>map(node -> new S(Long.toString(node))).toList());
  }

  private static List<Long> numbers(List<AttributeValue> texts) {
    List<Long> numbers = new ArrayList<>();
    for (AttributeValue text : texts) {
      if (text instanceof S(var node)) {
        numbers.add(Long.parseLong(node));
      }
    }
    return numbers;
  }
}
