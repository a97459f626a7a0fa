/// One member of a replication group. Connects Paxos, the write-ahead log and the partition state
/// machine.
///
/// ```
/// Request ─▶ StorageReplica ── Writes ──▶ Participant ──▶ AcceptorLog ─▶ the node's log
///               │ Reads        │ WriteEvaluator  │ messages ─▶ the node's Messenger ─▶ peers
///               ▼              ▼                 ▼ chosen
///            ItemStore ◀──── Applier ◀────────────     SnapshotInstaller: a snapshot, then the log
/// ```
///
/// The leader evaluates a **write** against the applied state plus the entries in flight, and
/// proposes a [dev.evenkeel.replication.partition.Command] of after-images for the next slot. The
/// command is chosen once it is durable in the logs of a quorum. It is then applied to the ordered
/// store in slot order, and the leader responds. The writes that a batch sends to one leader form
/// one entry, but each succeeds or fails independently.
///
/// A **consistent read** uses the leader's applied state, and checks the lease before and after
/// reading ([Reads]). An **eventually consistent read** uses the applied state of any storage
/// replica. Both run on the caller's thread if the data is in memory, and otherwise on a thread
/// pool.
///
/// A **split** ([SplitProposer]) is the group's last entry. Applying it writes the states of two
/// children, which own the items from then on. The parent keeps only its change records
/// ([Lineage]). The group of a **restored** table starts with items that are not in any log
/// ([Preload]).
///
/// ```
/// state = version (1: 0x04, or 0x05) ‖ partition (with 0x05: see PartitionCodec) ‖ phase (1)
///         ‖ applied slot (8) ‖ totals ‖ promised round (8), node (8) ‖ log's base (8)
///         ‖ newest barrier's slot (8) ‖ newest commit time (8) ‖ length (4) ‖ configuration
///         ‖ length (4) ‖ snapshot cursor
/// ```
///
/// The partition is omitted if it covers the whole table, in which case the group ID equals the
/// table ID. The same applies to a replica's first log record (`LogRecords`).
///
/// Invariants:
///
/// - An item, its local index entries, its collection size and the replica's state change in one
///   atomic batch. After a crash, the store is at some applied slot and the log holds the later
///   entries.
/// - The promise in the stored state is at least the ballot of every applied entry. Recovery can
///   therefore tell whether the log holds the entries that were applied, and whether it may send
///   them to peers and to the archive.
/// - The leader evaluates nothing until all entries up to its barrier are applied, and responds
///   only while it holds the lease. A response that depends on an in-flight entry waits for that
///   entry. The outcome of a former leader's proposal depends on the value that is chosen for its
///   slot.
/// - A command has no effect if another leader's barrier lies between it and its own leader's
///   barrier. Paxos may choose an earlier leader's entry at a slot after a later leader's barrier,
///   and that entry was evaluated against entries that were never chosen.
///
/// All changes to a replica run on its serial executor. Snapshot installation is sequential code on
/// a virtual thread.
///
/// A log failure stops all replicas on the node, and they give up leadership. If the log or store
/// temporarily rejects writes, or the store stalls for a second, leaders resign where heartbeats
/// show that another member can lead. Otherwise they stay in order to serve reads. Writes in flight
/// get the outcome *unknown*, never a failure.
///
/// The consensus protocol, request evaluation, state shared by a node's replicas and leader lookup
/// are in other packages.
@NullMarked
package dev.evenkeel.replication.replica;

import org.jspecify.annotations.NullMarked;
