/// Transport for node-to-node messages.
///
/// Protocols use the [Messenger] interface. [NetworkMessenger] implements it over the environment's
/// network, and [LocalMessenger] between the nodes of one process.
///
/// ```
/// message ─▶ MessageCodec ─▶ Lane ─▶ environment.Network ─▶ Lane ─▶ Receiver
///                             │ one connection: frames, PendingCalls
///                            Link: hello, pings, Lanes
///                             │
///                            Peer: one per node number; reconnects indefinitely
/// ```
///
/// ## Guarantees
///
/// - A message arrives at most once, intact, and after all messages that the same thread sent
///   earlier on the same lane. Nothing is retransmitted. [Messenger#send] reports no outcome.
/// - A [Messenger#call] has exactly one outcome. NOT_SENT and OVERLOADED mean that the request was
///   not executed. LOST and TIMED_OUT mean that it may have been ([CallOutcome.Reason#isUnknown]).
/// - A message that does not fit into a frame fails only its own call. A one-way message is dropped
///   and counted.
/// - Messages are addressed to identities, not network addresses. A message for one incarnation of
///   a node's data directory never reaches another. `connected` is called before a node's first
///   message is delivered.
/// - Every queue is bounded ([RpcLimits] and the network's queue). A full queue drops messages and
///   fails calls immediately instead of blocking.
///
/// There is no guarantee that a message reaches a node that has stopped reading; protocols must
/// detect that with their own timers. There is also no ordering across nodes. Protocols that must
/// tolerate loss, duplication and reordering are tested against them in the simulated network.
///
/// ## Frame format, version 1
///
/// Big-endian. The network layer adds the length prefix and limits a frame to
/// [Network#FRAME_BYTES_MAX].
///
/// ```
/// | length 4 | version 1 | kind 1 | request id 8 | crc32c 4 | body |
///            └──────── checksum covers ──────────┘          └──────┘
/// kind  1 hello   2 rejection   3 message   4 request   5 response   6 failure   7 ping
///       8 relay: 1 step (1 open, 2 data, 3 close)   2 forwarded   3 node   4 the wrapped frame
///       9 offer: 1 keyed lanes   10 join: 1 node   2 index; the request id of both is the token
/// ```
///
/// Bodies use the protobuf wire format ([MessageOutput], [MessageInput]). Each side's first frame
/// is its [Hello] or a rejection, and the side that connected sends first. The caller picks a
/// `request id` that is unique on the connection, and the response or failure echoes it. A corrupt
/// or unexpected frame closes the connection. A body that the codec cannot decode affects only that
/// message.
///
/// ## Handshake
///
/// A connection is rejected, with a message for the operators of both nodes ([HandshakeRejection]),
/// if the peer:
///
/// - belongs to another region;
/// - has this node's identity (a cloned data directory);
/// - is a second process with a known identity, with the same start count, or with a higher one
///   while the earlier process is still responsive;
/// - has a lower start count than is already known;
/// - has a node number that another data directory uses;
/// - does not support the cluster version, or runs an earlier release on data that needs a
///   migration; or
/// - is not the node that the address or certificate names.
///
/// The node decides whether a rejection makes it shut down. Each side sends a ping every second,
/// and a peer that is silent for five seconds is disconnected.
///
/// ## Lanes
///
/// A direct link has several connections, so that several threads can serve it and large transfers
/// delay nothing else. [MessageCodec#laneKey] selects one for each message:
///
/// - The *control* lane is the first connection. It also carries the hellos and the tunnels.
/// - The *bulk* lane carries large background transfers.
/// - Up to eight *keyed* lanes carry the rest, spread by key.
///
/// The side that accepted the link sends a [LaneOffer]. The other side opens the connections, and
/// starts each with a join instead of a hello. Until a lane is open, its messages use the control
/// lane. If an open lane breaks or falls silent, the link ends.
///
/// ## Relaying
///
/// When a link is silent for two seconds, or there has been none for one, the two nodes open a
/// tunnel through a third node that has a direct link to both ([Tunnels]). The tunnel carries an
/// ordinary link, handshake included, so every guarantee above holds and the layers above see only
/// a reconnection. A frame is forwarded at most once. Direct attempts continue, and a direct link
/// replaces the tunnel. Calls in flight on a replaced link may still complete. A node that is
/// reached through a tunnel is reported as both connected and unreachable.
///
/// For a node that should be connected but is not, [UnreachablePeer] reports the start time and the
/// cause: a [dev.evenkeel.platform.environment.ConnectionFailure] from the network, or a rejection.
/// A failed inbound connection is reported without a node, because the peer has not been
/// authenticated.
///
/// The meaning of messages, retries and leader tracking belong to the replica and the request
/// router.
@NullMarked
package dev.evenkeel.engine.rpc;

import org.jspecify.annotations.NullMarked;
