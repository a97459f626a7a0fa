package dev.evenkeel.cluster.message;

import dev.evenkeel.data.model.AttributeValue.Bytes;
import dev.evenkeel.data.model.PartitionSchema;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request to a replica, possibly on another node. [RequestCodec] defines the wire format.
public sealed interface Request {
  /// How long a caller waits. Every request gets a response within this time, even if its outcome
  /// is unknown.
  Duration DEADLINE = Duration.ofSeconds(5);

  /// The size limit for a log entry with several writes, not counting the item that reaches the
  /// limit. An item with all its derived data takes less than three times this size.
  long BATCH_BYTES = 1 << 20;

  /// The maximum number of writes in a [BatchWrite].
  int WRITES_MAX = 1_000;

  /// Returns the target replication group.
  long group();

  /// Whether the leader must serve the request. Otherwise any storage replica may serve it from its
  /// applied state.
  boolean consistent();

  /// A request that modifies the partition. The leader handles it and responds with a
  /// [WriteOutcome].
  sealed interface Change extends Request {
    @Override
    default boolean consistent() {
      return true;
    }
  }

  record Write(long group, ItemWrite write) implements Change {}

  /// Writes to different items that succeed or fail independently. The successful writes form one
  /// log entry, so the puts should not exceed [#BATCH_BYTES] in total. The response is `Batch`.
  ///
  /// @param isBulkLoad whether the writes load a table that is being restored. Such writes are
  ///   exempt from partition throughput limits. They are rejected after the partition's first
  ///   [Configure], so that a delayed one cannot overwrite a client's write. This release accepts
  ///   such writes but sends none.
  record BatchWrite(long group, List<ItemWrite> writes, boolean isBulkLoad) implements Change {
    /// Creates a batch of client writes.
    public BatchWrite(long group, List<ItemWrite> writes) {
      this(group, writes, false);
    }
  }

  /// Puts distinct items of a bulk put in order, and skips those below the [BulkPosition]. A late
  /// or repeated request therefore writes nothing twice.
  ///
  /// The position passes every record before the last one written. The sender must therefore
  /// include all earlier records of the partition that are neither written nor reported as failed.
  ///
  /// The response is `Batch`, in which a skipped write counts as done. Nothing after the first
  /// failure is written: each later part is a failure too, or `TooLarge`. If the bulk put has ended
  /// or was replaced, the response is a failed condition that carries the position.
  ///
  /// @param records the number of each write's record in the input, ascending
  record BulkPut(long group, long serial, String job, List<Long> records, List<ItemWrite> writes)
      implements Change {}

  /// Makes the partition reject all further writes of a bulk put. The response is `Applied`, or a
  /// failed condition that carries the [BulkPosition] if it already does. So the serial 0 only
  /// reads the position.
  record EndBulkPut(long group, long serial, String job) implements Change {}

  /// Sets the schema that applies to subsequent changes. Has no effect unless its generation is
  /// higher than the partition's current one.
  record Configure(long group, PartitionSchema schema) implements Change {}

  /// Retires a partition of a deleted table. Ends its stream, indexes and TTL and deletes its
  /// items, keeping only the change records ([PartitionSchema#RETIRED]).
  record Retire(long group) implements Change {}

  /// Closes a stream's open shard and starts its child. The response is `Applied` if the shard is
  /// closed, and `ConditionFailed` if the stream is not enabled or was just changed.
  ///
  /// @param millis the time in the ID of the shard to close, so that a repeat closes no other
  record CloseShard(long group, String label, long millis) implements Change {}

  /// Deletes change records that are no longer needed.
  ///
  /// @param upTo the last record to delete
  /// @param generation the schema generation used to determine the consumers; if the schema has
  ///   changed since, a new consumer may need the records and nothing is deleted
  record TrimChanges(long group, ChangePosition upTo, long generation) implements Change {}

  /// Applies a batch of base table changes to a global index. If the index is beyond the batch's
  /// start position, nothing changes and the response is a failed condition that carries the
  /// current [IndexPosition]. Duplicate and late batches are therefore harmless.
  ///
  /// @param group the group of the index partition, or of a table partition that stores an index
  ///   checkpoint
  record ApplyIndexBatch(long group, IndexBatch batch) implements Change {}

  /// Creates expiry entries for items that were written before TTL was enabled.
  ///
  /// @param attribute the TTL attribute; the request has no effect if the partition uses a
  ///   different one
  /// @param items the stored keys of items that may be missing their expiry entry
  /// @param next the key at which the backfill continues; empty when it is complete
  @SuppressWarnings("ArrayRecordComponent")
  record BackfillExpiry(long group, String attribute, List<byte[]> items, byte[] next)
      implements Change {}

  /// The first phase of a multi-group transaction. Evaluates the group's actions and, if all can
  /// succeed, locks their items until [Finish]. The response is `Transacted` or `Canceled`.
  record Prepare(long group, Transaction transaction, List<TransactionAction> actions)
      implements Change {}

  /// Runs a single-group transaction as one log entry. The response is `Transacted`, `Canceled`,
  /// `TooLarge` or `OtherEpoch`.
  ///
  /// @param marker the commit marker to store for the ledger, or null if none is needed
  record Transact(long group, @Nullable CommitMarker marker, List<TransactionAction> actions)
      implements Change {}

  /// The second phase of a multi-group transaction. Commits or aborts the prepared actions and
  /// releases their locks. Idempotent. The response is `Applied`.
  ///
  /// @param commitMicros a lower bound for the commit time, in epoch microseconds
  record Finish(long group, TransactionId transaction, boolean commits, long commitMicros)
      implements Change {}

  /// Checks whether a single-group transaction has committed. The response is `CommitStatus`.
  ///
  /// @param fences whether to prevent the transaction from committing later, by advancing the
  ///   group's epoch
  record CheckMarker(long group, CommitMarker marker, boolean fences) implements Change {}

  /// Makes the partition's state at a commit time final, with an empty entry after that time. The
  /// response is `Transacted` with the leader's next commit time, or `Canceled` while a transaction
  /// that may commit by then holds locks.
  ///
  /// @param commitMicros in epoch microseconds; 0 to request the next commit time only
  record CloseTime(long group, long commitMicros) implements Change {}

  /// Removes commit markers that the ledger has recorded. Idempotent. The response is `Applied`.
  record RemoveMarkers(long group, List<TransactionId> transactions) implements Change {}

  /// Splits the partition into two children. The split happens only once no transaction state
  /// remains and all members have caught up. The response is `Applied` once the receiving node has
  /// applied the split, or `Rejected` if the split is invalid. After any other response the request
  /// may be retried.
  ///
  /// @param at the first key of the second child, without the table ID and kind prefix
  /// @param first the group ID of the first child; the second child has the next ID
  record Split(long group, Bytes at, long first) implements Change {}

  /// Passes the region's view of a global table to a partition, and commits an entry even if the
  /// partition is idle. The response is `Synchronized`, or a failed condition if the partition has
  /// another membership.
  ///
  /// @param id see `GlobalDefinition`
  /// @param floor a floor that was computed from reports for this membership
  /// @param mayPass whether the passes that the membership requires may start
  /// @param verification the number of the latest requested verification
  record Synchronize(
      long group, long id, long membership, long floor, boolean mayPass, long verification)
      implements Change {}

  /// Reads a page of a global table's versions. The response is a [VersionsOutcome].
  ///
  /// @param id see `GlobalDefinition`
  /// @param from the first position in the table, without the table ID and kind
  /// @param to the position after the last; empty if unbounded
  record ReadVersions(long group, long id, Bytes from, Bytes to, int entriesMax)
      implements Request {
    @Override
    public boolean consistent() {
      return true;
    }
  }

  /// A request about several items at a single point in time. The leader handles it and responds
  /// with a [MultiReadOutcome].
  sealed interface MultiRead extends Request {
    /// Returns the stored keys of the items.
    List<byte[]> keys();

    @Override
    default boolean consistent() {
      return true;
    }
  }

  /// Reads several items atomically.
  record ReadItems(long group, List<byte[]> keys) implements MultiRead {}

  /// Checks that none of the items has changed or has a change in progress.
  ///
  /// @param since the slot at which the items were read
  record ValidateReads(long group, List<byte[]> keys, long since) implements MultiRead {}

  /// Reads the changed items of a small partition, for callers that cache it. The response is
  /// `Updates`.
  ///
  /// @param since only changes after this slot are returned
  record ReadUpdates(long group, long since) implements MultiRead {
    @Override
    public List<byte[]> keys() {
      return List.of();
    }
  }

  /// Reads one item.
  ///
  /// @param key the item's stored key
  @SuppressWarnings("ArrayRecordComponent")
  record Read(long group, byte[] key, boolean consistent) implements Request {}

  /// Reads a page of items.
  record ReadPage(long group, PageRead page, boolean consistent) implements Request {}

  /// Searches a partition of a vector index. The response is a [SearchOutcome].
  ///
  /// @param mayScan whether the replica may search a large range without a current graph; otherwise
  ///   it responds with `NotLoaded`
  record SearchVectors(long group, VectorSearch search, boolean mayScan) implements Request {
    @Override
    public boolean consistent() {
      return false;
    }
  }

  /// Requests the partition's size and schema state. The response is a [DescriptionOutcome].
  record Describe(long group, boolean consistent) implements Request {}

  /// Finds a key that splits the partition into two equal halves. The response is `SplitKey`.
  ///
  /// @param byLoad whether to balance the requests that the replica has seen recently instead of
  ///   bytes
  record FindSplitKey(long group, boolean byLoad) implements Request {
    @Override
    public boolean consistent() {
      return true;
    }
  }

  /// Reads the change records after a position. After [ChangePosition#END] there are none, and the
  /// page instead advertises where the streams begin: its `trimmed` also covers the expired records
  /// that are kept for existing iterators.
  ///
  /// @param bytesMax the size limit, which only the first record may exceed
  record ReadChanges(
      long group, ChangePosition after, int recordsMax, long bytesMax, boolean consistent)
      implements Request {}
}
