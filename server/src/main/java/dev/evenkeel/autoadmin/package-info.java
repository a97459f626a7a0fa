/// Autoadmin: independent control loops that drive the region toward the state recorded in the
/// catalogue.
///
/// An API request only updates the catalogue and returns. The resulting work happens here. Each
/// [Reconciler] repeatedly finds tables that are not in their desired state and advances each by
/// one step:
///
/// | Status   | Step                               | Result  |
/// |----------|------------------------------------|---------|
/// | CREATING | open the partitions                | ACTIVE  |
/// | UPDATING | apply the pending capacity         | ACTIVE  |
/// | DELETING | drop the partitions and their data | removed |
///
/// The initial location of a table's replicas is decided once ([Placement]). If a deleted table had
/// a stream, its partitions are retired instead of dropped: their items are deleted, but the stream
/// stays readable for a day ([RetiredPartitions]). A node that was unreachable when a partition was
/// dropped deletes its replica later ([Leftovers]).
///
/// A split is planned in the catalogue, executed by [Splits], and complete when [FormerPartitions]
/// has dropped the parent partition.
///
/// Provisioned tables with auto scaling follow their traffic. Every minute, the node that receives
/// all usage reports for a table ([ScalingLoop]) checks whether its capacity should change
/// ([Tracking]).
///
/// The system item `nodes` lists the region's nodes. Each node registers itself there
/// ([Enrolment]).
///
/// A long-running operation is a [Job], listed in the system item `jobs` ([Jobs]). On the system
/// leader, [Upkeep] advances the jobs ([JobSteps]) and balances replicas and leadership across
/// nodes ([Balance]). It makes no changes itself. It sends requests to group leaders, which ignore
/// them if the group's configuration has changed since the decision.
///
/// Invariants:
///
/// - A replica is deleted only if the catalogue records its partition as dropped
///   ([DroppedNumbers]), never because the partition is missing from the catalogue.
/// - Every step is idempotent and safe for two nodes to run concurrently. All state is in the
///   catalogue, so the first iteration after a restart recovers from a crash at any point.
///
/// A loop runs when the catalogue changes, and again after a delay if a step failed. A failed step
/// does not block other tables. Loops run on the environment's virtual threads.
///
/// [Autoadmin] starts all loops of a process. A process that stores no replicas runs none. Healing
/// is the storage node's job and is not implemented here.
@NullMarked
package dev.evenkeel.autoadmin;

import org.jspecify.annotations.NullMarked;
