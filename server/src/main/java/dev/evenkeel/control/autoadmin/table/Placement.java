package dev.evenkeel.control.autoadmin.table;

import dev.evenkeel.cluster.catalogue.ItemFields;
import dev.evenkeel.cluster.catalogue.SystemRecord;
import dev.evenkeel.cluster.catalogue.SystemRecord.Codec;
import dev.evenkeel.cluster.catalogue.SystemTable;
import dev.evenkeel.cluster.message.PlacementMessage;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.L;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Ballot;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.replication.replica.Preload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Supplier;

/// The initial nodes of the groups of a table or index, stored in the system item
/// `placement/<number>`.
///
/// A single-partition table stores `nodes`, one per zone. A table with several partitions stores
/// `zones`, the nodes of each zone, and its groups are spread over them by group number. Groups
/// preloaded from a backup use `preloaded` instead of `zones`, so that a version without preloading
/// cannot open them empty.
///
/// @param byZone the region's nodes, grouped by zone
/// @param attribute the name under which the nodes are stored
public record Placement(List<List<Long>> byZone, String attribute) {
  /// Number of storage replicas per group, each in a different zone.
  private static final int REPLICAS_MAX = 3;

  private static final String PREFIX = "placement/";
  private static final String NODES = "nodes";
  private static final String ZONES = "zones";
  private static final String PRELOADED = "preloaded";
  private static final Codec<Placement> CODEC = new Codec<>(Placement::encode, Placement::decode);

  public static SystemRecord<Placement> record(Partitioning table, SystemTable items) {
    return new SystemRecord<>(items, PREFIX + table.table(), CODEC);
  }

  /// Returns the table's placement, deciding it first if necessary. Blocks.
  ///
  /// @param known the region's nodes, grouped by zone
  /// @param preloads whether the groups are preloaded from a backup
  static Placement of(
      Partitioning table, SystemTable items, Supplier<List<List<Long>>> known, boolean preloads) {
    return record(table, items).createIfAbsent(() -> decide(table, known.get(), preloads));
  }

  /// Returns a group's initial members. For a single-partition table, these were chosen when the
  /// placement was decided and keep their order.
  Configuration initialConfiguration(long group) {
    List<Long> nodes = attribute.equals(NODES) ? firstOfEachZone() : chooseNodes(byZone, group);
    return Configuration.first(
        nodes.stream().map(node -> new Member(node, Member.Kind.STORAGE)).toList());
  }

  boolean isPreloaded() {
    return attribute.equals(PRELOADED);
  }

  /// Returns the request that opens a group on its initial members.
  PlacementMessage.Open openRequest(Partition partition) {
    Configuration first = initialConfiguration(partition.group());
    return isPreloaded()
        ? new PlacementMessage.Open(partition, Preload.SLOT, true, first, Ballot.NONE, true)
        : new PlacementMessage.Open(partition, 0, false, first);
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

  private static Placement decide(Partitioning table, List<List<Long>> byZone, boolean preloads) {
    return table.count() == 1 && !preloads
        ? ofNodes(chooseNodes(byZone, table.table()))
        : new Placement(byZone, preloads ? PRELOADED : ZONES);
  }

  private static Placement ofNodes(List<Long> nodes) {
    return new Placement(nodes.stream().map(List::of).toList(), NODES);
  }

  private List<Long> firstOfEachZone() {
    return byZone.stream().map(List::getFirst).toList();
  }

  private ItemFields encode() {
    return attribute.equals(NODES)
        ? new ItemFields().put(NODES, texts(firstOfEachZone()))
        : new ItemFields().putList(attribute, byZone, Placement::texts);
  }

  private static Placement decode(ItemFields item) {
    if (item.has(NODES)) {
      return ofNodes(numbers(item.value(NODES)));
    }
    String attribute = item.has(PRELOADED) ? PRELOADED : ZONES;
    return new Placement(item.list(attribute, Placement::numbers), attribute);
  }

  private static AttributeValue texts(List<Long> nodes) {
    return new L(nodes.stream().<AttributeValue>map(node -> new S(Long.toString(node))).toList());
  }

  private static List<Long> numbers(AttributeValue texts) {
    return ItemFields.asList(texts).stream().map(ItemFields::asText).map(Long::valueOf).toList();
  }
}
