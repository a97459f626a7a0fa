package dev.evenkeel.replication.storagenode;

import dev.evenkeel.cluster.routing.Zones;
import dev.evenkeel.platform.memory.Heap;
import java.io.IOException;

/// Keeps a node from opening more replicas than its heap can hold.
///
/// The catalogue admits only a third of the heap. A node can still be offered more: by the groups
/// of failed nodes, by a restart with less memory, or by requests that other nodes admit at once.
public final class ReplicaMemory {
  private ReplicaMemory() {}

  /// Call before the recovered replicas are opened. The limit is higher than that of a running
  /// node, so a node can always restart, and a table can then be deleted.
  static void requireRoomToStart(Heap heap, int replicas, Zones zones) throws IOException {
    requireRoomToStart(heap, replicas, zones.mayGrow() ? 1 : zones.zones().size());
  }

  /// @param copies the number of nodes in this process that have these replicas
  public static void requireRoomToStart(Heap heap, int replicas, int copies) throws IOException {
    long own = (long) replicas * Heap.REPLICA_BYTES;
    long needed = heap.openReplicas().reservedBytes() + own;
    if (needed > heap.bytes() / 4 * 3) {
      // The other zones of a single process have the same replicas, but may not be open yet.
      long all = Math.max(needed, own * copies);
      throw new IOException(
          "the data directory has "
              + all / Heap.REPLICA_BYTES
              + " replicas, which do not fit into a heap of "
              + (heap.bytes() >> 20)
              + " MB; start with "
              + Heap.settingFor(all * Heap.PER_TABLES));
    }
  }

  static void requireRoomForAnother(Heap heap) throws IOException {
    if (heap.openReplicas().reservedBytes() >= heap.openReplicas().capacity()) {
      throw new IOException(
          "the node has no memory for another replica; delete tables, or raise its --memory");
    }
  }
}
