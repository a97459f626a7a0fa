/// Autoadmin: independent control loops that drive the region toward the state recorded in the
/// catalogue.
///
/// An API request only updates the catalogue and returns. The subpackages do the resulting work:
/// `table` creates and deletes partitions, `split` splits them, `balance` moves replicas and
/// leadership, and `scaling` adjusts provisioned capacity.
///
/// Invariants:
///
/// - A replica is deleted only if the catalogue records its partition as dropped (`Tombstones`),
///   never because the partition is missing from the catalogue.
/// - Every step is idempotent and safe for two nodes to run concurrently. All state is in the
///   catalogue, so the first iteration after a restart recovers from a crash at any point.
///
/// A loop runs when the catalogue changes, and again after a delay if a step failed. A failed step
/// does not block other tables. Loops run on the environment's virtual threads.
///
/// [Autoadmin] starts all loops of a process. A process that stores no replicas runs none. Healing
/// is the storage node's job and is not implemented here.
@NullMarked
package dev.evenkeel.control.autoadmin;

import org.jspecify.annotations.NullMarked;
