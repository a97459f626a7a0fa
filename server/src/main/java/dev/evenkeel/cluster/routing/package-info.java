/// Tracks the leader of each group and the zone of each node ([Zones]). [RouteMap] caches the
/// routes that have been used, and [Directory] holds all of them.
///
/// The mapping from keys to partitions is part of the table's `Partitioning`.
///
/// This information may be stale. It only determines which node to try first; the replica itself
/// decides whether it may serve a request. All classes are thread-safe.
@NullMarked
package dev.evenkeel.cluster.routing;

import org.jspecify.annotations.NullMarked;
