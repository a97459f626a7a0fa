/// MemDS: who keeps the map of all partitions for those that do not.
///
/// ```
/// leaders ─▶ storagenode.Announcements ─▶ PartitionMap ─▶ answers ─▶ the caches of all routers
///            each change, and all again        ▲                      (routing.RouteMap)
///            in a steady round                 └─ MemDs: compares itself with other servers
/// ```
///
/// A [PartitionMap] has a route for each partition, in a [PerkleTree]: a Patricia tree, which
/// branches only where keys differ, with a hash in each node. Keys are the stored keys at which the
/// partitions begin, so where an item is is the last entry that is not behind its stored key: a
/// *floor*. Each entry has its end, and a key behind that is in no partition that is known here.
///
/// ```
/// entry = length of the key (2) ‖ key ‖ what it says
/// key   = table (8) ‖ 1 ‖ from                     a partition
///       = group (8), its highest bit set           one that was split, and is kept
/// says  = group ‖ leader ‖ generation ‖ configuration's generation ‖ members (all varints)
///         ‖ member × 2 + whether it has only the log (varint), for each ‖ to, or the table (8)
/// ```
///
/// Leader and members are places in a list of identities, which each server has for itself.
///
/// **Hashes.** An entry's is that of its route ([dev.evenkeel.message.Route#hash]), a node's the
/// sum of its entries'. So the sum for any beginning of keys is the same on two servers that know
/// the same, whatever else they have, and a change costs one path. Servers look for what differs
/// from the root down.
///
/// **Names.** A server follows the catalogue at the system partition, and all other nodes follow it
/// at a server ([TableNames]), where they also ask when a client names a table that they lack.
///
/// Invariants:
/// - Of two routes of a group the one of the higher ballot counts, then the one of the later
///   configuration. Of two partitions that begin at the same key the one with the higher group is
///   the later one: groups are numbered one after the other.
/// - Where two servers contradict each other, the group's leader is asked, whatever the generations
///   say: an error does not spread.
/// - Nothing here decides who may answer: a route may be old, and whoever is asked says so. That a
///   partition was dropped is what the catalogue says, as it is for replicas.
///
/// Threads: readers take no lock; a change makes another tree. Not here: who is asked when
/// (`router`).
@NullMarked
package dev.evenkeel.memds;

import org.jspecify.annotations.NullMarked;
