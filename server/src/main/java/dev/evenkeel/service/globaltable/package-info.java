/// Manages the replicas of global tables, and serves the requests of other regions.
/// `docs/internals/global-tables.md` describes the protocol.
///
/// ```
/// API ─▶ Definitions: the next generation, at the coordinator
/// system leader ─▶ SyncLoop ─▶ SyncRound, per table: Exchanges with the peers, then
///                              ReplicaSettings, PartitionSurvey, the floor and the next phase
/// other regions ─▶ PeerServer ─▶ HistoryGate ─▶ Exchanges · ItemReceiver · ReplicaScaling
/// ```
///
/// A replica's definition and phase are part of its table's catalogue entry. Its latest reports are
/// a separate system item ([ReplicaStatus]), because they change every few seconds. Every step is
/// idempotent, so any process can continue after a crash.
@NullMarked
package dev.evenkeel.service.globaltable;

import org.jspecify.annotations.NullMarked;
