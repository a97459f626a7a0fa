package dev.evenkeel.replication.storagenode;

import dev.evenkeel.replication.replica.ReplicaContext;

/// Measures a node's load by its queues. CPU usage would not reflect limits imposed by containers
/// or other processes.
final class NodeLoad {
  /// The node is overloaded when this many bytes are waiting to be written to the log.
  private static final double PENDING_BYTES_MAX = 8L << 20;

  /// The queueing delay at which a node is overloaded. A request passes through several queues.
  private static final double DELAY_NANOS_MAX = 200_000_000;

  /// Above this load, a node has no spare capacity for jobs.
  private static final double CONGESTED_LOAD = 0.1;

  private NodeLoad() {}

  /// Returns the load as a fraction of the node's limit, and starts the next measurement.
  static double of(ReplicaContext node) {
    long now = node.environment().clock().monotonicNanos();
    // Even without a queue, a write waits for the current sync, for its own, and for another zone.
    long commitDelay =
        node.limits().commitDelay().poll(now)
            - 2 * node.log().syncNanos(now)
            - node.protocol().roundTrip().toNanos();
    long delay = Math.max(commitDelay, node.environment().queueDelayNanos());
    return Math.max(node.log().pendingBytes() / PENDING_BYTES_MAX, delay / DELAY_NANOS_MAX);
  }

  static boolean isCongested(ReplicaContext node) {
    long syncNanos = node.log().syncNanos(node.environment().clock().monotonicNanos());
    return Math.max(of(node), syncNanos / DELAY_NANOS_MAX) > CONGESTED_LOAD;
  }
}
