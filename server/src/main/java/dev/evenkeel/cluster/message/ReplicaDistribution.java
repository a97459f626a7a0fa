package dev.evenkeel.cluster.message;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The distribution of the region's groups over its nodes. Messages carry it as text:
///
/// ```
/// groups=30
/// 1=30 10
/// 4=12 0
/// ```
///
/// @param groups the total number of groups
/// @param nodes by node number
public record ReplicaDistribution(int groups, SortedMap<Integer, Share> nodes) {
  public static final ReplicaDistribution NONE = new ReplicaDistribution(0, new TreeMap<>());

  private static final String GROUPS = "groups=";

  /// One node's replica and leader counts.
  ///
  /// @param leaders the number of groups that the node leads
  public record Share(int replicas, int leaders) {
    static final Share ZERO = new Share(0, 0);

    public Share plus(Share other) {
      return new Share(replicas + other.replicas, leaders + other.leaders);
    }
  }

  public ReplicaDistribution {
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
  }

  /// Returns a node's counts, which are zero for an unknown node.
  public Share of(int node) {
    return nodes.getOrDefault(node, Share.ZERO);
  }

  /// Parses the text format, ignoring unknown lines.
  ///
  /// @throws IllegalArgumentException if the text is malformed
  static ReplicaDistribution parse(String text) {
    int groups = 0;
    SortedMap<Integer, Share> nodes = new TreeMap<>();
    for (String line : text.split("\n", -1)) {
      if (line.startsWith(GROUPS)) {
        groups = Integer.parseInt(line.substring(GROUPS.length()));
      } else if (line.matches("[0-9]+=[0-9]+ [0-9]+")) {
        String[] parts = line.split("[= ]", -1);
        nodes.put(
            Integer.valueOf(parts[0]),
            new Share(Integer.parseInt(parts[1]), Integer.parseInt(parts[2])));
      }
    }
    return new ReplicaDistribution(groups, nodes);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(GROUPS).append(groups).append('\n');
    nodes.forEach((node, share) ->
        text.append(node)
            .append('=')
            .append(share.replicas)
            .append(' ')
            .append(share.leaders)
            .append('\n'));
    return text.toString();
  }
}
