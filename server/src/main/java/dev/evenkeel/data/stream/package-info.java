/// Consumes a stream through the four operations of DynamoDB Streams. Triggers and `evenkeel
/// migrate` both use it, each with its own [StreamSource] and [Checkpoints].
///
/// [StreamConsumer] decides which shards may be read, and a [ShardReader] reads one of them. The
/// caller processes the records and then stores the reader's [Position], so a record is delivered
/// at least once.
///
/// ## Invariants
///
/// * A shard gets its first checkpoint only once its parent is finished, or at the beginning. A
///   shard with a checkpoint can therefore be read without regard to any other shard, and the
///   records of one item arrive in order.
/// * A listing may omit any shard. A shard counts as gone only if a request for it fails.
/// * An empty page proves nothing. Only a missing iterator ends a shard.
/// * No record is skipped silently: the consumer calls its [LossHandler] first.
///
/// This package has no threads and does not retry. After a failure, call the same method again.
@NullMarked
package dev.evenkeel.data.stream;

import org.jspecify.annotations.NullMarked;
