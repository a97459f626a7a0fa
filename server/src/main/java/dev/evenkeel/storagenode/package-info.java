/// The replicas of one process, and what they share: log, store, messages, ticks.
///
/// ```
/// other nodes ─▶ NodeReceiver ─▶ StorageNode ─▶ replica.StorageReplica, one for each group here
/// Ticker        support between nodes, replicas that are busy      Suspension: time stood still
/// Checkpoints   flush the store, release the log                   ChangeRetention, StreamRetention
/// Healing       a member that is lost or wanted elsewhere is replaced   Presence, ZonePlacement,
///               by what autoadmin asks for: Wishes                      Departures
/// Peers         what nodes know and tell of each other: SelfReport, access keys
/// Whereabouts   where all partitions are: a MemDS server, or whom to ask   Announcements
/// HandOver      leadership goes before a planned stop              Outlook: what a zone's loss costs
/// ```
///
/// Invariants:
/// - The node's identity vouches for its log and its store ([NodeFile]): its file says, before the
///   node promises anything, that both were begun, and no start goes on without one of them. A
///   directory without the file, the log and the store is new, and has a new identity.
/// - A removed replica leaves its newest promise in the store, and has ended before others hear
///   that it is gone: then a ballot of its node that somebody still holds to is given up. It is
///   there until the store knows that it is not; only then may the log forget it.
/// - A node rejoins a group in three durable steps: a marker in the log that ends the earlier
///   membership, the new state in the store, and only then the new replica's records.
/// - The log is released only up to the slot that a finished flush of the store covers; by a
///   replica without a store only up to what every storage replica has flushed.
/// - Change records go when no stream shows them and no index needs them: [ChangeRetention] asks
///   all who follow.
///
/// Threads: there is no thread, timer, file or heartbeat per replica. What looks after them is one
/// loop a node each, straight-line code on virtual threads. Not here: what a single replica does
/// (`replica`), and where groups begin (`autoadmin`).
@NullMarked
package dev.evenkeel.storagenode;

import org.jspecify.annotations.NullMarked;
