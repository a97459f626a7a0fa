/// Time to Live (TTL): deletes expired items.
///
/// Each partition keeps an expiry entry for every item with a TTL, ordered by expiry second
/// (`ItemExpiry`). Two loops per node handle the locally led partitions. [ExpirySweeper] deletes
/// expired items after `ttl-delay`. [ExpiryBackfiller] backfills entries for items that predate the
/// table's TTL attribute, then marks TTL as ENABLED in the catalogue. [TableSweep] sweeps a single
/// table on demand.
///
/// Invariants:
///
/// - An item is deleted only if its latest state has expired. The leader checks again when it
///   evaluates the deletion, so a renewed item survives.
/// - The sweeper judges expiry by the trusted time. [FreshExpiries] and [TableSweep] use the wall
///   clock, so that tests need not wait.
/// - A deletion is an ordinary log entry, marked as made by the service.
/// - All state is in the partitions, so a new leader resumes where the previous one stopped.
///
/// The background scheduler paces deletions and backfill, so that they do not delay requests.
/// Overdue deletions show up in the lag metric.
///
/// Threading: blocking code on virtual threads. Failed work is retried on the next poll.
@NullMarked
package dev.evenkeel.service.expiry;

import org.jspecify.annotations.NullMarked;
