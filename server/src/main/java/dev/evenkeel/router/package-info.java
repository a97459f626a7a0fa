/// The request router: finds the partition of a key and the replica that leads it, and hands the
/// request over.
///
/// ```
/// a key ─▶ RequestRouter ── model.Partitioning: its group ──▶ Replicas ─▶ message.LocalReplica
///               │ a batch: WriteBatches, one for each leader       │       here, or by message
///               └ a range: Pages, one partition after another      └ Attempts: until it is answered
/// ```
///
/// With every request MemDS is asked where its key is, on the side ([RouteQuestions]); one that
/// lacks its route waits for that answer ([AwaitedRoutes]). An eventual read that takes long is
/// asked of a second replica ([Hedges]).
///
/// Single-item requests are not blocked and not copied; pages are read by straight-line code on the
/// virtual thread of the request, but for small ones from memory.
///
/// Invariant: a request that may have been carried out is never sent twice. Not here: what a
/// request means (`api`), whether the replica may answer it (`replica`).
@NullMarked
package dev.evenkeel.router;

import org.jspecify.annotations.NullMarked;
