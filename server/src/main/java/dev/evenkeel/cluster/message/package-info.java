/// The requests, responses and other messages that nodes exchange, and their wire formats.
///
/// ```
/// Request      ItemWrite · PageRead · Transaction · IndexBatch …         RequestCodec
/// …Outcome     Page · ChangesPage · PendingTransaction …                 OutcomeCodec
/// NodeMessage  wraps the above; also heartbeats, snapshots and others    NodeMessageCodec
/// ```
///
/// Node messages form families, such as [ReplicaMessage] and [RoutingMessage]. Each family has a
/// codec and a [MessageHandler], which the [MessageDispatcher] calls.
///
/// A replica in the same process ([LocalReplica]) receives the same objects without serialization.
/// A request carries everything that its response depends on, such as the table schema known to the
/// sender. The replica evaluates it against its latest state.
///
/// Requests and outcomes are encoded as fields in a fixed order ([RequestCodec], [OutcomeCodec]),
/// as are global index batches:
///
/// ```
/// batch    = base (8) ‖ position ‖ position ‖ entries (8) ‖ bytes (8) ‖ count (varint)
///            ‖ (key (bytes) ‖ is put (bool) ‖ item?)*          in a message
/// position = slot (8) ‖ number (varint) ‖ filled (bytes)
/// ```
///
/// Node messages ([NodeMessage], [NodeMessageCodec]) are flat lists of fields in the protobuf wire
/// format. The kind comes first and selects the family's codec, so a new family may number its
/// other fields freely. A missing field is 0 or empty, but a message that is missing its body or
/// configuration is malformed. The fields are:
///
/// ```
/// 1 kind (varint)   2 group (fixed64)   3 body (bytes)   4 configuration (bytes: a Based record)
/// 5 node (fixed64)  6 number (varint)   7 flag (varint)  8 text   9 next (bytes)   10 totals (bytes)
/// 11 checksum (fixed32)   12 stalled (varint)
/// 13 table (fixed64)      14 from (bytes)      15 to (bytes)     16 round (varint)
/// 17 leaderless (varint)  18 replicas (varint) 19 bytes (varint) 20 zone (text)
/// 21 slow (varint)        22 target (fixed64)  23 map role (varint)
/// 24 route (message)      25 range (message)   26 query (message)
/// 27 busy (bytes: (group (8) ‖ half units per second (8))*)
/// 28 admits (varint)      29 version (varint)
/// 30 shed (bytes: (table (8) ‖ thousandths (8))*)
/// 31 archive (bytes: lag (8) ‖ verified at (8) ‖ compared (varint) ‖ problem (text)
///             ‖ (full (bool) ‖ snapshots up to (8))?)
/// 40 lossy (varint)       41 peer (message)       50 spare bytes (signed)
/// 51 delays (bytes: count ‖ (source (1) ‖ peer ‖ milliseconds ‖ lasting (bool))*)
/// ```
///
/// Fields 17 to 21, 23, 27 to 31 and 40 are omitted when they have their default value. Each kind
/// of message uses these fields:
///
/// ```
///  1 Heartbeat        body: support, number: wall clock (µs), flag: disk is full, stalled, slow,
///                     replicas, bytes, zone, map role, busy, shed, admits, archive, version, lossy,
///                     spare bytes, delays
///  2 Supports         body: support
///  3 ShuttingDown
///  4 Protocol         group, body: message
///  5 NoSuchReplica    group
///  6 NotMember        group, configuration
///  7 RouteUpdate      the fields of a route
///  8 ReplicaRequest   body: request
///  9 ReplicaResponse  body: outcome, totals: the components of ReplicaWork, if reported
/// 13 Open             group, configuration, number: slot, flag: joins,
///                     round and node: promised ballot, leaderless
/// 14 Drop             group
/// 15 HasReplica       group
/// 16 Result           text: the reason if Declined, empty if Confirmed
/// 17 Fetch            group, next: first key, number: maximum bytes
/// 18 SnapshotChunk    body: pairs, text: problem, number: applied slot, next, totals, checksum
/// 21 MayRemoveReplica group
/// 23 Flush
/// 24 Nodes            text: see Roster
/// 25 Keys             text: see KeyRing
/// 26 Move             group, number: generation, node: from, target
/// 27 Fetching         group
/// 28 Fetched          number: bytes
/// 29 GetRoutes        queries
/// 30 ConfirmLeader    group
/// 31 Routes           routes
/// 32 Compare          from: prefix, target: hash
/// 33 Compared         ranges, routes
/// 34 GetDistribution
/// 35 Distribution     text: see ReplicaDistribution
/// 36 CatalogueAt      target: position
/// 37 UsageReport      body: usage
/// 38 Grants           body: grants
/// 39 Preload          group
/// 40 Preloaded        number: bytes, flag: durable, text: problem
/// 41 GetHotKeys       group: table, flag
/// 42 HotKeys          body: keys
/// 43 GetInventory
/// 44 InventoryReport  body: inventory
/// 45 GetVerdict       flag: fresh, number: hops left
/// 46 VerdictReport    body: verdict
/// 47 GetVersions
/// 48 Versions         number: required version, peers
/// 49 GetPositions     body: timeline (text) ‖ count ‖ group (8)*
/// 50 Positions        body: count ‖ (group (8) ‖ position)*
/// 51 Repair           body: timeline (text) ‖ group (8) ‖ slot (8) ‖ time (8)
/// 72 HoldsEntry       body: group (8) ‖ slot (8)
/// 110 FindProbe       body: archive (text) ‖ probe (text)
/// 111 ProbeResult     body: standing (1) ‖ found (bool)
/// 115 ArchiveProgress body: timeline (text) ‖ interval (8) ‖ time (8) ‖ 2 × (count ‖ group (8)*)
/// 52 Poll             body: ID (8) ‖ group (8) ‖ task kind (1) ‖ the task's components in order
/// 53 Pending          54 WrongReplica
/// 55 Fingerprints     body: count ‖ fingerprint (8)*
/// 56 Digest           body: slot (8) ‖ count ‖ (last key (bytes) ‖ keys (8) ‖ sum (16))*
/// 57 Report           body: outcome (1) ‖ reason (text) ‖ with archive (bool)
/// 90 Find             91 Found       body: the components in order
/// 92 GetReadings      93 Readings    body: the components in order
///
/// route    group, configuration, node: leader, number: generation, table, from, to
///         (the last three are omitted if the group holds the whole table with the same ID)
/// range   from: prefix, replicas: entries, target: hash
/// query   group, from: key, target: stamp
/// peer    node: number, text: zone, number: highest version
/// ```
///
/// Messages between routers and global admission control use fields in a fixed order
/// ([CapacityCodec]). Each field of a usage or grant entry takes 8 bytes:
///
/// ```
/// usage  = version ‖ count (varint) ‖ (meter ‖ rate ‖ ceiling ‖ used ‖ demand ‖ debt ‖ age)*
/// grants = version ‖ count (varint) ‖ (meter ‖ rate ‖ fallback rate ‖ upfront tokens)*
/// keys   = version ‖ count (varint) ‖ (key (text) ‖ requests (8) ‖ throttled (8))*
/// ```
///
/// Inventories and health verdicts also use a fixed order ([HealthCodec]). A member list follows
/// its number only the first time that the number is used:
///
/// ```
/// inventory = full ‖ stalled ‖ slow ‖ count ‖ peer (8)* ‖ count
///             ‖ (group (8) ‖ state (1) ‖ applied (8) ‖ generation (8) ‖ list (varint) ‖ members?)*
/// members   = count ‖ (node (8) ‖ is storage (bool))*
/// verdict   = state (1) ‖ tolerates (1) ‖ count ‖ (subject ‖ kind ‖ message ‖ resolved message)*
///             ‖ count ‖ (node (varint) ‖ reason)*
/// position  = slot (8) ‖ time (8) ‖ has chain (bool) ‖ (origin (8) ‖ hash (8))?
///             ‖ snapshot slot (8) ‖ snapshot ID (8) ‖ bytes (8)
/// ```
///
/// Requests are routed by the request router and evaluated by the partition state machine; neither
/// is part of this package.
@NullMarked
package dev.evenkeel.cluster.message;

import org.jspecify.annotations.NullMarked;
