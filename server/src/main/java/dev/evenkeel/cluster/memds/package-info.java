/// MemDS, the service that holds the complete partition map and answers route lookups from other
/// nodes.
///
/// ```
/// leaders ─▶ RoutePublisher ─▶ PartitionMap ─▶ responses ─▶ the route caches of all routers
///            every change,          ▲                       (RouteMap)
///            and all routes         └─ MemDs: anti-entropy with the other servers
///            periodically
/// ```
///
/// A [PartitionMap] stores one route per partition in a [PerkleTree]: a Patricia tree, which
/// branches only where keys differ, with a hash in each node. Each entry is keyed by the first
/// stored key of its partition, so an item's partition is found by a *floor* lookup of its stored
/// key. Each entry also records where the partition ends. A key past that end belongs to no known
/// partition.
///
/// ```
/// entry = key length (2) ‖ key ‖ value
/// key   = table (8) ‖ 1 ‖ from                     an active partition
///       | group (8) with its highest bit set       a retained split parent
/// value = group ‖ leader ‖ generation ‖ configuration generation ‖ member count (all varints)
///         ‖ for each member: member × 2 + log replica flag (varint) ‖ to, or the table (8)
/// ```
///
/// The leader and members are indexes into a list of node identities that is local to each server.
///
/// **Hashes.** An entry's hash is that of its route ([dev.evenkeel.cluster.message.Route#hash]),
/// and a node's hash is the sum of its entries' hashes. Two servers with the same routes under a
/// key prefix therefore have the same hash for that prefix, regardless of their other entries, and
/// a change rehashes only one path. Servers find differences by comparing hashes from the root
/// down.
///
/// **Table names.** A server follows the catalogue on the system partition. All other nodes follow
/// it through a server ([TableNames]), and also query that server when a client names a table they
/// do not know.
///
/// Invariants:
///
/// - Of two routes for a group, the one with the higher ballot wins, and then the one with the
///   newer configuration. Of two partitions that start at the same key, the one with the higher
///   group ID is newer, because group IDs are assigned sequentially.
/// - If two servers disagree, the group's leader is consulted regardless of generations, so an
///   incorrect route does not spread.
/// - Routes are hints and never authorize a node to serve a request. A node that is contacted
///   through a stale route reports that. As for replicas, the catalogue determines whether a
///   partition was dropped.
///
/// Threading: readers take no lock, because each change creates a new tree. The request router
/// decides which server to query and when.
@NullMarked
package dev.evenkeel.cluster.memds;

import org.jspecify.annotations.NullMarked;
