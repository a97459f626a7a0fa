/// Delivers stream records to functions, as Lambda's event source mappings do.
///
/// ```
/// Triggers             one per process: follows the catalogue, and cleans up on the system leader
///  └ TriggerRunner     one per active trigger: finds the shards that this process owns
///     └ ShardWorker    one per shard: reads a round of records, and stores the checkpoint
///        └ Invoker     one thread per Lane of a round: calls, retries, bisects and discards
/// ```
///
/// A process *owns* the shards of the partitions that it leads. A closed shard belongs to the owner
/// of its first child. Leadership thus spreads the work, and an applied write wakes its worker
/// without a message.
///
/// A Kinesis destination is a trigger on a hidden stream. `Destinations` keeps that trigger in step
/// with the table's catalogue entry, and a `KinesisSender` takes the place of the `Invoker`.
///
/// ## Invariants
///
/// * A checkpoint passes a record only after the function has accepted it, a filter has rejected
///   it, or its discard is stored in the failure bucket or queue.
/// * A function gets a record only together with or after all earlier records of its partition key.
/// * A worker *claims* the checkpoint before its first call. It waits for the previous claim's
///   release for as long as that claim's process is reachable and a call could still be running.
///   Every write is conditional on the claim, so a former owner cannot move the checkpoint.
/// * Records are in memory only during a call, and each trigger has a part of the memory that no
///   other can take. A failing function, stream or queue therefore delays only its own deliveries.
/// * No worker starts in a copy of the cluster; see `control.epoch`.
///
/// A cluster without triggers runs no task of this package. The first trigger creates the internal
/// table of the checkpoints, and that table starts the tasks.
@NullMarked
package dev.evenkeel.control.trigger;

import org.jspecify.annotations.NullMarked;
