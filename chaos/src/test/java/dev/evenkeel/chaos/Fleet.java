package dev.evenkeel.chaos;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Reads node information through the `ListNodes` operation.
final class Fleet {
  private Fleet() {}

  /// Returns one JSON member of a node's description, or an empty string if there is no such node.
  static String of(Connection connection, int node, String member) throws Exception {
    Object nodes = connection.call("ListNodes", "{}").json().get("Nodes");
    return ((List<?>) Objects.requireNonNull(nodes))
        .stream()
            .map(each -> (Map<?, ?>) each)
            .filter(each -> Integer.toString(node).equals(each.get("node")))
            .map(each -> String.valueOf(each.get(member)))
            .findFirst()
            .orElse("");
  }
}
