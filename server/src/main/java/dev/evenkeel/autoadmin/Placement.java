package dev.evenkeel.autoadmin;

import dev.evenkeel.catalogue.SystemTable;
import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.NodeMessage;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.AttributeValue.L;
import dev.evenkeel.model.AttributeValue.S;
import dev.evenkeel.model.Partition;
import dev.evenkeel.model.Partitioning;
import dev.evenkeel.paxos.Ballot;
import dev.evenkeel.paxos.Configuration;
import dev.evenkeel.paxos.Member;
import dev.evenkeel.replica.Preload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Where the groups of a table or an index begin, as the item `placement/<number>` of the system
/// table says it: `nodes`, one in each zone, for a table of one partition; for one of several
/// `zones`, the nodes of each, among which the groups spread by their numbers. Groups that begin
/// with a backup's items have `preloaded` in the place of `zones`: a version that knows nothing of
/// that must not open them empty.
///
/// @param byZone nodes of the region
/// @param item what says so
record Placement(List<List<Long>> byZone, BinaryItem item) {
  /// Storage replicas of a group, each in a zone of its own.
  private static final int REPLICAS_MAX = 3;

  private static final String PREFIX = "placement/";
  private static final String NODES = "nodes";
  private static final String ZONES = "zones";
  private static final String PRELOADED = "preloaded";

  /// Decided now, unless it was before. Blocks.
  ///
  /// @param known the nodes of the region by zone
  /// @param preloads whether the groups are to begin with items
  static Placement of(
      Partitioning table, SystemTable items, Supplier<List<List<Long>>> known, boolean preloads)
      throws IOException {
    Placement placed = find(table, items);
    if (placed == null) {
      items.putIf(decided(table, known.get(), preloads), null);
      placed = find(table, items);
    }
    if (placed == null) {
      throw new IOException("the placement of a partition is gone");
    }
    return placed;
  }

  /// Null where none was decided. Blocks.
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
    throw new IllegalStateException("a placement without nodes");
  }

  /// The members with which a group begins. Those of a table of one partition were chosen when the
  /// placement was decided, and keep their order.
  Configuration first(long group) {
    List<Long> nodes =
        item.get(NODES) == null
            ? chosen(byZone, group)
            : byZone.stream().map(List::getFirst).toList();
    return Configuration.first(
        nodes.stream().map(node -> new Member(node, Member.Kind.STORAGE)).toList());
  }

  boolean isPreloaded() {
    return item.get(PRELOADED) != null;
  }

  /// What the first members of a group are told.
  NodeMessage.Open opening(Partition partition) {
    Configuration first = first(partition.group());
    return isPreloaded()
        ? new NodeMessage.Open(partition, Preload.SLOT, true, first, Ballot.NONE, true)
        : new NodeMessage.Open(partition, 0, false, first);
  }

  /// Blocks.
  void forget(SystemTable items) {
    items.deleteIf(item);
  }

  /// One node in each zone, by the group's number, so that groups spread; where there are fewer
  /// than three zones, more than one.
  static List<Long> chosen(List<List<Long>> byZone, long group) {
    SequencedSet<Long> chosen = new LinkedHashSet<>();
    int most = byZone.stream().mapToInt(List::size).max().orElse(0);
    for (int i = 0; i < most * byZone.size() && chosen.size() < REPLICAS_MAX; i++) {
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
      item.put(NODES, texts(chosen(byZone, table.table())));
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
