/// One member of a replication group: joins the protocol, the log and a partition.
///
/// ```
/// a Request ─▶ StorageReplica ── Writes ──▶ paxos.Participant ──▶ AcceptorLog ─▶ the node's log
///                 │ Reads        │ partition.Judge  │ messages ─▶ the node's Messenger ─▶ peers
///                 ▼              ▼                  ▼ chosen
///             ItemStore ◀──── Applier ◀──────────────        Restore: a snapshot, then the log
/// ```
///
/// A **write** is judged at the leader on the newest state (applied state plus the entries in
/// flight), becomes a [dev.evenkeel.partition.Command] of after-images, is proposed for the next
/// slot, chosen when a quorum of the members' logs has it durably, applied to the ordered store in
/// slot order, and answered. Writes that a batch sends to one leader are one entry, and yet each
/// succeeds or fails alone. A **consistent read** looks at the leader's applied state while its
/// lease holds, checked before the read and after it ([Reads]); an **eventual** one at that of any
/// storage replica. Both run on the caller's thread when memory can answer, else on the small pool
/// for reads.
///
/// A **split** ([Splitting]) is the group's last entry: applying it writes the states of two
/// children beside the items, which are theirs from then on; what the parent keeps is its changes
/// ([Lineage]). The group of a **restored** table begins with items that no log has ([Preload]).
///
/// ```
/// state = version (1: 0x04, or 0x05) ‖ partition (with 0x05: see codec.PartitionCodec) ‖ phase (1)
///       ‖ applied slot (8) ‖ totals ‖ promised round (8), node (8) ‖ log's base (8)
///       ‖ newest barrier's slot (8) ‖ newest commit time (8) ‖ length (4) ‖ configuration
///       ‖ length (4) ‖ snapshot cursor
/// ```
///
/// A partition that is all of its table is not written down: its group has the table's number. The
/// same is true of a replica's first record in the log (`LogRecords`).
///
/// Invariants:
/// - An item, its local index entries, its collection's size and the replica's state change in one
///   atomic batch. After a crash the store is at some applied slot, and the log holds what is
///   newer.
/// - The state's promise is no lower than the ballot of any applied entry. So a recovery can tell
///   whether its log has what was applied, and may pass it on to others and to the archive.
/// - Nothing is judged before everything up to the leader's barrier is applied, and nothing is
///   answered by a replica whose lease does not hold. An answer that depends on an entry in flight
///   waits for that; a proposal of a leader that is none any more is answered by what is chosen.
/// - A command changes nothing where another leader's barrier lies between its own leader's and it:
///   Paxos may choose what an earlier leader left above the place where a later one began, and that
///   was judged on entries that were never chosen.
///
/// Threads: what changes a replica runs in its serial executor; restoring is straight-line code on
/// a virtual thread. Failure: a log that failed ends the replicas of its node, which give their
/// leadership up; a log or store that takes no writes for now (a store that is merely behind: for a
/// second) makes its leaders resign where others can lead, as heartbeats say; elsewhere they stay
/// for their reads. What was in flight is answered as *unknown*, never as failed.
///
/// Not here: the protocol (`paxos`), what a request does to items (`partition`), what the replicas
/// of a node share (`storagenode`), finding the leader (`router`).
@NullMarked
package dev.evenkeel.replica;

import org.jspecify.annotations.NullMarked;
