package dev.evenkeel.control.membership;

import dev.evenkeel.cluster.message.Inventory;
import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.engine.paxos.Configuration;
import dev.evenkeel.engine.paxos.Member;
import dev.evenkeel.engine.rpc.NodeIdentity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The groups listed in the catalogue, together with the replicas that the nodes actually have.
/// Health checks, drains and decommissioning all base their decisions on a survey.
///
/// @param nodes the inventories of the nodes that responded, by identity
/// @param groups ordered by group number
public record Survey(Map<Long, Inventory> nodes, List<Group> groups) {
  /// A split parent may leave a node once this many other nodes and zones have a copy.
  private static final int COPIES_MIN = 2;

  /// One replication group.
  ///
  /// @param isInUse false while its table or index is being created or deleted
  /// @param isSplitParent whether a split has ended it, and it is kept for its change records
  /// @param replicas by the identity of their node, including those that are no longer members
  public record Group(
      long number, boolean isInUse, boolean isSplitParent, Map<Long, Inventory.Replica> replicas) {

    /// The newest configuration that any replica knows; null if no replica was found.
    public @Nullable Configuration configuration() {
      Configuration newest = null;
      for (Inventory.Replica replica : replicas.values()) {
        if (newest == null || replica.configuration().generation() > newest.generation()) {
          newest = replica.configuration();
        }
      }
      return newest;
    }

    /// Returns the nodes whose replica is in the given state.
    public List<Long> nodesWith(Inventory.State state) {
      List<Long> found = new ArrayList<>(replicas.size());
      replicas.forEach((node, replica) -> {
        if (replica.state() == state) {
          found.add(node);
        }
      });
      return found;
    }

    /// Whether the given node number is a member. Always false for a split parent.
    public boolean hasMember(int node) {
      Configuration configuration = configuration();
      return !isSplitParent && configuration != null && RegionView.member(configuration, node) != 0;
    }

    private boolean hasReplicaOn(int node) {
      return replicas.keySet().stream().anyMatch(each -> NodeIdentity.node(each) == node);
    }
  }

  /// Whether the nodes that responded are too few to serve the group under any leader.
  public boolean lacksQuorum(Group group) {
    if (group.isSplitParent) {
      return group.nodesWith(Inventory.State.SPLIT_PARENT).isEmpty();
    }
    Configuration configuration = group.configuration();
    return configuration == null || !configuration.isQuorum(nodes::containsKey);
  }

  /// Returns the groups that a drain of the node must still wait for.
  public List<Group> needing(int node, Zones zones) {
    return groups.stream().filter(group -> needs(group, node, zones)).toList();
  }

  private boolean needs(Group group, int node, Zones zones) {
    Configuration configuration = group.configuration();
    if (configuration == null) {
      // No replica was found, so assume that a group in use still needs the node.
      return group.isInUse;
    }
    if (group.isSplitParent) {
      return (group.hasReplicaOn(node) || lacksQuorum(group)) && !isCopied(group, zones);
    }
    boolean isRebuilding =
        configuration.members().stream().anyMatch(member -> member.kind() == Member.Kind.LOG);
    return group.hasMember(node) || (isRebuilding && group.hasReplicaOn(node));
  }

  /// Whether enough non-draining nodes have a copy of a split parent.
  private boolean isCopied(Group parent, Zones zones) {
    List<String> staying = zonesOfStaying(nodes.keySet(), zones);
    List<String> copies = zonesOfStaying(parent.nodesWith(Inventory.State.SPLIT_PARENT), zones);
    return copies.size() >= Math.clamp(staying.size(), 1, COPIES_MIN)
        && new HashSet<>(copies).size() >= Math.min(new HashSet<>(staying).size(), COPIES_MIN);
  }

  private static List<String> zonesOfStaying(Collection<Long> nodes, Zones zones) {
    return nodes.stream().filter(node -> !zones.isLeaving(node)).map(zones::of).toList();
  }
}
