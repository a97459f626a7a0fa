/// Multi-Paxos for one replication group, written as a pure state machine. The inputs are an event
/// and the current time. The outputs are messages, log records and chosen entries, which go to
/// [Effects]. This package uses no threads, clocks, files or sockets. For the safety argument, its
/// sources and rules R1 to R9, see `docs/internals/consensus.md`.
///
/// ```
/// Message      Purpose                    Sent to            Response
/// Prepare      phase 1a                   members            Promise (in chunks), Reject
/// Accept       phase 2a, chosen slots;    members, joiners   Accepted once durable (after a gap:
///              empty: status request                         the slot expected next), Reject
/// Base         restart the log at a slot  lagging members    Accepted, Reject; the host then
///                                                            fetches a snapshot
/// Resign       release a ballot           nodes that saw it  none; the successor campaigns
/// LeaderProbe  is the leader reachable?   members            LeaderProbeReply; Resign from an
///                                                            owner that released the ballot
/// Heartbeat    request support            every node         Supported; covers all groups
/// ```
///
/// ```
/// Follower ──support lapsed and no member reaches the leader──▶ Candidate ──quorums──▶ Leader
///    ▲       or the leader named it as successor                    │                    │
///    ├── higher ballot, no quorum, behind a truncated log (R4) ─────┘                    │
///    └── higher ballot, resigned, transferred, stalled, disk full, no storage replica ───┘
/// ```
///
/// A leader that learns of a higher ballot while its lease holds campaigns again immediately. A
/// leader that is stalled or has a full disk stays in place if [PeerDisks] shows that no other
/// member could do better. In every role, a participant is also an [Acceptor] and a [Learner].
/// [Configurations] tracks the latest chosen configuration.
///
/// ## Invariants
///
/// * A ballot is used only once: its owner sends no Prepare until its own promise is durable.
/// * Promises, acceptances and bases are reported only once they are durable. Records become
///   durable in order.
/// * An acceptor accepts in slot order, starting at the first slot that it does not know to be
///   chosen.
/// * A leader re-proposes the entries reported in phase 1, fills holes, and then proposes a no-op
///   barrier. It has no lease until the barrier is chosen (R2). A lease ends with leadership and is
///   replaced on every configuration change (R3). A member's support counts only in the epoch in
///   which the member adopted the ballot.
/// * Open entries are bounded: a leader starts no new request once they reach [Options#openBytes],
///   and it has at most [Options#window] unacknowledged messages per member.
/// * While a member's support for a ballot's owner is active (or may be, after a restart: R1), the
///   member adopts no ballot of any other node, including itself, unless the owner has released its
///   ballot.
/// * A member rejects a candidate that has missed its own removal.
/// * A configuration entry is proposed only when all earlier slots are chosen (R7) and any joining
///   member has promised the ballot (R8). Nothing is proposed after it until it is chosen (R6). It
///   must retain the leader. It must not make a storage replica of a member that has no durable
///   state, or that is missing entries that log replicas may have discarded. Log replicas never
///   campaign.
/// * A split is the last entry of its group (R9); see [Participant#split] and
///   [Participant#inherits]. A group that has ended still elects leaders, which bring members up to
///   date but hold no lease.
///
/// ## Requirements on the host
///
/// * Tick a participant while [Participant#isBusy], and once when the owner of its ballot appears
///   in [Support#lapsed]. Send heartbeats to every node. Call [Participant#supportChanged] when
///   [Support#received] returns true. Report disk state through [PeerDisks#onReport] and
///   [Participant#updateDiskState]. Never deliver messages from one incarnation of a node to the
///   next.
/// * Call [Support#doubt] when the local clock may have stalled, and send heartbeats immediately
///   while [Support#isInDoubt].
/// * Mark a replica without a store, including a log replica, as `restoring` until
///   [Participant#restored]. From then on its store holds at least the entries that its log has
///   discarded. They are durable only after a flush, which the host reports through
///   [Participant#stored].
/// * Compute [Recovered#truncated] exactly as documented, because the store may become durable
///   before the log.
/// * Truncate the log no further than [Participant#storedByQuorum]. A lagging member then receives
///   a base, which voids its earlier votes.
/// * On a node that has no replica of a group, respond to a [Message.LeaderProbe] about one of the
///   node's own ballots with [Message.Resign]. Otherwise the members that adopted the ballot stay
///   bound for as long as the node is up.
/// * When a removed member deletes its data, keep its promise and base (as `promised`, `truncated`
///   and `restoring`). Delete the data only after a quorum of the new configuration has the removal
///   and no leader is streaming to the member (R7b). A node that loses its disk gets a new identity
///   (R5).
/// * Retry [Participant#reconfigure], which may return 0 several times. A joining storage replica
///   must first report that its store is as recent as the other stores, and each call requests that
///   report.
///
/// ## Formats, threading and failures
///
/// See [MessageFormat], [SupportFormat] and [RecordFormat] for the formats, and [FormatWriter] for
/// their field encodings (version 1).
///
/// A participant must be used by one thread at a time. [Participant#lease],
/// [Participant#leaderNode], [Lease], [Support] and [PeerDisks] are thread-safe. A violated
/// invariant throws an [AssertionError], and the node must then stop.
@NullMarked
package dev.evenkeel.engine.paxos;

import org.jspecify.annotations.NullMarked;
