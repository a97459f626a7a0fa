package dev.evenkeel.simulation.scale;

import dev.evenkeel.data.model.Partition;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/// A balanced placement of partitions. Each *column* of three nodes, one per zone, has an equal
/// share of every table.
final class Layout {
  static final int ZONES = 3;

  private final Map<Integer, Long> identities = new HashMap<>();
  private final List<List<Partition>> byColumn = new ArrayList<>();

  Layout(int nodes) {
    IntStream.range(0, nodes / ZONES).forEach(_ -> byColumn.add(new ArrayList<>()));
  }

  static String zone(int node) {
    return Character.toString('a' + (node - 1) % ZONES);
  }

  void setIdentity(int node, long identity) {
    identities.put(node, identity);
  }

  List<Long> identities() {
    return List.copyOf(identities.values());
  }

  void add(Partitioning table) {
    for (int i = 0; i < table.count(); i++) {
      byColumn.get(i % byColumn.size()).add(table.partition(i));
    }
  }

  List<Partition> hostedBy(int node) {
    return byColumn.get((node - 1) / ZONES);
  }

  /// Whether a node leads the partition at an index of [#hostedBy].
  static boolean leads(int node, int index) {
    return index % ZONES == (node - 1) % ZONES;
  }

  /// Returns the configuration of a hosted partition, with the node that should lead it first.
  Configuration configuration(int node, int index) {
    int first = node - (node - 1) % ZONES;
    return Configuration.first(
        IntStream.range(index, index + ZONES)
            .mapToObj(i -> Objects.requireNonNull(identities.get(first + i % ZONES)))
            .map(identity -> new Member(identity, Member.Kind.STORAGE))
            .toList());
  }
}
