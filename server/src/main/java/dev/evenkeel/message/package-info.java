/// What nodes ask each other and answer, and its wire form.
///
/// ```
/// Request      ItemWrite · PageRead · Transaction · IndexBatch …        RequestCodec
/// …Outcome     Page · ChangesPage · Unsettled …                         OutcomeCodec
/// NodeMessage  one of these, or the node's own: heartbeats, snapshots   NodeMessageCodec
/// ```
///
/// Whoever asks a replica of the same process ([LocalReplica]) hands the same objects over, without
/// a wire. A request holds all that its answer depends on, such as the table's schema as the sender
/// knew it; the replica judges it on its newest state.
///
/// Requests and outcomes are fields in a fixed order ([RequestCodec], [OutcomeCodec]). So is a
/// batch of a global index:
///
/// ```
/// batch    = base (8) ‖ position ‖ position ‖ entries (8) ‖ bytes (8) ‖ count (varint)
///            ‖ (key (bytes) ‖ whether it is put (bool) ‖ item?)*          in a message
/// position = slot (8) ‖ number (varint) ‖ filled (bytes)
/// ```
///
/// Messages between nodes ([NodeMessage], [NodeMessageCodec]) are a flat row of fields in
/// protobuf's wire format; which of them a kind has, the table says. A field that is missing is 0
/// or empty; a body or a configuration that is missing makes the message unreadable.
///
/// ```
/// 1 kind (varint)   2 group (fixed64)   3 body (bytes)   4 configuration (bytes: a Based record)
/// 5 node (fixed64)  6 number (varint)   7 flag (varint)  8 text   9 next (bytes)   10 totals (bytes)
/// 11 checksum (fixed32)   12 stalled (varint)
/// 13 table (fixed64)      14 from (bytes)      15 to (bytes)     16 round (varint)
/// 17 unled (varint)       18 replicas (varint) 19 bytes (varint) 20 zone (text)
/// 21 slow (varint)        22 target (fixed64)  23 map (varint)   17 to 21 and 23 only where they
/// 24 route (message)      25 part (message)    26 question (message)            say something
/// 27 busy (bytes: (group (8) ‖ half units a second (8))*), only where there is one
/// 28 admits (varint)      29 version (varint)  only where they say something
/// 30 shed (bytes: (table (8) ‖ thousandths (8))*), only where there is one
/// 31 archiving (bytes: behind (8) ‖ rehearsed (8) ‖ compared (varint) ‖ problem (text)), likewise
/// 40 lossy (varint), only where it is set
///
///  1 beat       body: support,           9 answer  body: outcome
///               number: wall clock, µs  13 open    group, configuration, number: slot,
///               flag: disk is full,                flag: joins, round and node: promised
///               stalled, slow,                     unled
///               replicas, bytes, zone,
///               map, busy, shed, admits, archiving, version, lossy
///  2 supports   body: support           14 drop    group
///  3 farewell                           15 has     group
///  4 protocol   group, body: message    16 done    text: problem
///  5 no such replica  group             17 fetch   group, next: from, number: bytes at most
///  6 not member group, configuration    18 piece   body: pairs, text: problem, number: applied,
///  7 leads      a route                            next, totals, checksum
///                                        21 spares  group
///  8 ask        body: request           23 write out
///                                       24 nodes   text: see [Roster]
/// 25 keys       text: `auth.KeyRing`    26 move    group, number: generation, node: from, target
/// 27 fetching   group                   28 fetched number: bytes
/// 29 where      questions               30 claims  group
/// 31 routes     routes                  32 compare from: prefix, target: hash
/// 33 compared   parts, routes           34 how spread
/// 35 spreads    text: see [Spread]      36 catalogue at  target: position
/// 37 uses       body: uses              38 grants  body: grants
/// 39 preloads   group                   40 preloaded  number: bytes, flag: durable, text: problem
/// 41 which keys  group: table, flag     42 used keys  body: keys
/// 43 get inventory                      44 inventory report  body: inventory
/// 45 get verdict  flag: fresh, number: hops left      46 verdict report  body: verdict
///
/// route         group, configuration, node: leader, number: generation,
///               table, from, to but for all of a table with the group's number
/// part          from: prefix, replicas: entries, target: hash
/// question      group, from: key, target: stamp
/// ```
///
/// What routers and global admission control tell each other are again fields in a fixed order
/// ([CapacityCodec]):
///
/// ```
/// uses   = version ‖ count (varint) ‖ (meter ‖ rate ‖ ceiling ‖ used ‖ wanted ‖ debt ‖ age)*  8 bytes each
/// grants = version ‖ count (varint) ‖ (meter ‖ a second ‖ lasting ‖ at once)*             8 bytes each
/// keys   = version ‖ count (varint) ‖ (key (text) ‖ requests (8) ‖ throttled (8))*
/// ```
///
/// So are inventories and health verdicts ([HealthCodec]). A member list follows its number only
/// the first time that the number is used:
///
/// ```
/// inventory = full ‖ stalled ‖ slow ‖ count ‖ peer (8)* ‖ count
///             ‖ (group (8) ‖ state (1) ‖ applied (8) ‖ generation (8) ‖ list (varint) ‖ members?)*
/// members   = count ‖ (node (8) ‖ is storage (bool))*
/// verdict   = state (1) ‖ tolerates (1) ‖ count ‖ (subject ‖ kind ‖ sentence ‖ over)*
///             ‖ count ‖ (node (varint) ‖ reason)*
/// ```
///
/// Not here: what becomes of a request (`partition`), and whom to ask (`router`).
@NullMarked
package dev.evenkeel.message;

import org.jspecify.annotations.NullMarked;
