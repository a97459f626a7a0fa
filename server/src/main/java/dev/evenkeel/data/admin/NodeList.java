package dev.evenkeel.data.admin;

import dev.evenkeel.data.text.JsonRecords;
import java.util.List;

/// The response to `ListNodes`.

public record NodeList(@JsonRecords.Named("Nodes") List<Node> nodes) {
  /// A storage node or router.
  ///
  /// @param state `here` (up), `away` (unreachable), `leaving` (draining), `full` or `slow` (disk
  ///   condition), or `routes` (no replicas)
  /// @param leads the number of groups that the node leads
  /// @param bytes the total size of the items in its replicas
  /// @param address the address for other nodes, or empty if there is none
  public record Node(
      int node, String zone, String state, int replicas, int leads, long bytes, String address) {
    public boolean isRouter() {
      return state.equals("routes");
    }

    public boolean isUnreachable() {
      return state.equals("away");
    }
  }
}
