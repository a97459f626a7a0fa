/// A storage node: its replicas and the log, store, messenger and timer that they share.
///
/// ```
/// other nodes ─▶ MessageDispatcher ─▶ ReplicaHandler ─▶ one StorageReplica per group on this node
///                                  └▶ the handlers of the other message families (NodeHandlers)
///
/// Ticker           renews support and ticks busy replicas; uses SuspendDetector
/// Checkpointer     flushes the store and truncates the log
/// ChangeRetention  trims change records; uses StreamRetention
/// Healer           replaces failed members and carries out moves; uses FailureDetector,
///                  ZonePlacement and RequestedMoves
/// ReplicaReconciler  compares each replica with its group's leader, which repairs lost messages;
///                  uses ReplicaRemover
/// Peers            exchanges node reports (NodeReporter) and access keys
/// RouteService     serves or queries the partition map (MemDS); uses RoutePublisher
/// LeadershipDrain  transfers leadership before a planned shutdown
/// QuorumHealth     finds the groups that are unavailable or would not survive a zone failure
/// ```
///
/// Invariants:
///
/// - A node's identity is valid only together with its log and store ([NodeFile]). The node file
///   records that both exist before the node makes any promise, and the node does not start if
///   either is missing. A directory without the file, the log and the store is new and gets a new
///   identity.
/// - A removed replica leaves its highest promise in the store. It stops before peers are told that
///   it is gone, so they can then safely abandon any ballot of its node. The replica stays
///   registered until the store records its removal, and only then may its log records be dropped.
/// - A node rejoins a group in three durable steps: a log marker that ends the earlier membership,
///   the new state in the store, and only then the new replica's records.
/// - The log is truncated only up to the slot that a completed store flush covers. A replica
///   without stored data truncates only up to the slot that every storage replica has flushed.
/// - Change records are trimmed once no stream or index needs them. [ChangeRetention] checks with
///   every consumer.
///
/// Splits:
///
/// - Children continue at the parent's slot, so stream sequence numbers and index positions never
///   go back.
/// - Dropping a split parent deletes only keys stored under its group; the items belong to its
///   children.
/// - The system table is one partition and is never split.
///
/// Replicas have no thread, timer, file or heartbeat of their own. Each maintenance task is one
/// loop per node, written as sequential code on a virtual thread. The behaviour of a single replica
/// and the placement of new groups are in other packages.
@NullMarked
package dev.evenkeel.replication.storagenode;

import org.jspecify.annotations.NullMarked;
