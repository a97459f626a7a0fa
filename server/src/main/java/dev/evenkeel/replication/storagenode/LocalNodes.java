package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.admission.NodeLimits;
import dev.evenkeel.cluster.message.NodeMessage;
import dev.evenkeel.cluster.routing.RouteMap;
import dev.evenkeel.engine.rpc.Messenger;
import dev.evenkeel.platform.deletion.TrustedTime;
import dev.evenkeel.replication.replica.StorageReplica;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The storage nodes of this process: one in a multi-node cluster, one per zone otherwise. This is
/// a live view, so a node that is reopened replaces its predecessor.
///
/// The process talks to the rest of the region through its first node.
public final class LocalNodes implements Iterable<StorageNode>, AutoCloseable {
  private final List<StorageNode> nodes;

  /// @param nodes nearest first; not copied
  public LocalNodes(List<StorageNode> nodes) {
    this.nodes = nodes;
  }

  public StorageNode first() {
    return nodes.getFirst();
  }

  public StorageNode get(int index) {
    return nodes.get(index);
  }

  public int size() {
    return nodes.size();
  }

  @Override
  public Iterator<StorageNode> iterator() {
    return nodes.iterator();
  }

  public Stream<StorageNode> stream() {
    return nodes.stream();
  }

  /// Returns the identity under which peers know this process.
  public long self() {
    return first().self();
  }

  public Peers peers() {
    return first().peers();
  }

  /// Returns the clock by which data expires. A node that is reopened has a new one, so request it
  /// at each use.
  public TrustedTime trustedTime() {
    return peers().trustedTime();
  }

  public RouteMap routes() {
    return first().routes();
  }

  public RouteService routeService() {
    return first().routeService();
  }

  public Messenger<NodeMessage> messenger() {
    return first().messenger();
  }

  public NodeLimits limits() {
    return first().limits();
  }

  /// Returns the replicas of all nodes.
  public List<StorageReplica> replicas() {
    return stream().flatMap(node -> node.replicas().stream()).toList();
  }

  /// Returns the replica that leads the group and holds its lease, or null if none here does.
  public @Nullable StorageReplica leader(long group) {
    for (StorageNode node : nodes) {
      StorageReplica replica = node.replica(group);
      if (replica != null && replica.serves()) {
        return replica;
      }
    }
    return null;
  }

  /// Whether any of the nodes has a replica of the group.
  public boolean hosts(long group) {
    for (StorageNode node : this) {
      if (node.replica(group) != null) {
        return true;
      }
    }
    return false;
  }

  /// Makes every node durable and closes it. One node's failure does not keep the others open.
  @Override
  public void close() throws IOException {
    nodes.forEach(StorageNode::leave);
    IOException failure = null;
    for (StorageNode node : nodes) {
      try {
        node.close();
      } catch (IOException e) {
        if (failure == null) {
          failure = e;
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }
}
