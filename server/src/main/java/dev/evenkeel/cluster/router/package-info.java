/// The request router, which finds a key's partition and its leader and forwards the request there.
///
/// ```
/// key ─▶ RequestRouter ── Partitioning: the key's group ──▶ ReplicaLocator ─▶ LocalReplica
///          │ batch: WriteBatches, grouped by leader           │   in this process or over RPC
///          └ range: PageScanner, one partition at a time      └ RetryingCall: until a response
/// ```
///
/// Every request also triggers an asynchronous MemDS lookup of its key ([RouteLookups]). A request
/// waits for that lookup only if its route is not cached ([AwaitedRoutes]). A slow eventually
/// consistent read is also sent to a second replica ([HedgedReads]).
///
/// Single-item requests neither block nor are copied. Pages are read by blocking code on the
/// request's virtual thread, except for small pages that are already in memory.
///
/// Invariant: a write that may have been executed is never sent twice. The API layer interprets
/// requests, and the replica decides whether it may serve them.
@NullMarked
package dev.evenkeel.cluster.router;

import org.jspecify.annotations.NullMarked;
