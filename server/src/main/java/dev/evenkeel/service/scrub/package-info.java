/// Scrub: continuous verification of all data at rest, and its repair.
///
/// ```
/// system leader          partition leader                       members
/// ScrubCoordinator ─────▶ ReplicaCheck ── digest entry, then ──▶ DigestBuilder
///   ScrubPlan               ArchiveCheck      GetDigest          Evidence, discard
///                           LocalEntryCheck
///                  ─────▶ IndexCheck ◀──▶ the leaders of the index or table
///
/// every node: FileCheck ─▶ DamageHandler ─▶ NodeRepair
/// ```
///
/// Checksums find rot, and digests find bugs. [FileCheck] reads every file from the device. Digests
/// read through the store like any request, so they show what a client would get.
///
/// Invariants:
///
/// - Digests are compared only at the slot of a digest entry, and cover only what the log
///   determines.
/// - A check that could not reach every member, the archive or an index is inconclusive. It is
///   repeated, and never counts as equal.
/// - A replica is rebuilt only if a majority agrees and the archive does not contradict it, or at
///   an operator's request. It keeps its log and its votes.
/// - Derived data is repaired only from items on which all replicas agree, and only through the
///   log.
/// - Only the latest check that has read a replica can discard it.
/// - A finding about a replica is stored before the replica is discarded.
///
/// Progress and findings are in the system table ([dev.evenkeel.cluster.catalogue.ScrubStore]).
/// Tasks are sequential code on virtual threads, and the background scheduler paces them as one
/// job.
@NullMarked
package dev.evenkeel.service.scrub;

import org.jspecify.annotations.NullMarked;
