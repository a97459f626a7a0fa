package dev.evenkeel.message;

import dev.evenkeel.model.AttributeValue.Bytes;
import dev.evenkeel.model.PartitionSchema;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one node may ask of a replica on another. See [RequestCodec] for its wire form.
public sealed interface Request {
  /// Whoever asks gives up after this: by then every request has an answer, be it that nobody
  /// knows.
  Duration DEADLINE = Duration.ofSeconds(5);

  /// What one entry of several writes carries, but for the item that brings it there. An item with
  /// all that hangs on it takes less than three times as much.
  long BATCH_BYTES = 1 << 20;

  /// Writes that a [WriteEach] holds at most.
  int WRITES_MAX = 1_000;

  /// The replication group that is asked.
  long group();

  /// Whether its leader has to answer; else any storage replica may, of what it has applied.
  boolean consistent();

  /// What changes the partition: asked of the leader, answered with a [WriteOutcome].
  sealed interface Change extends Request {
    @Override
    default boolean consistent() {
      return true;
    }
  }

  record Write(long group, ItemWrite write) implements Change {}

  /// Writes of different items, each of which succeeds or fails alone. What succeeds is one entry,
  /// so the puts among them together should hold no more than [#BATCH_BYTES]. Answered with `Each`.
  ///
  /// @param loads whether they fill a table that is being restored. Such are not held to what a
  ///   partition takes of clients, and are refused from its first [Configure] on: so nothing that
  ///   comes late overwrites what a client has written
  record WriteEach(long group, List<ItemWrite> writes, boolean loads) implements Change {
    /// Of a client.
    public WriteEach(long group, List<ItemWrite> writes) {
      this(group, writes, false);
    }
  }

  /// Tells the partition what to do with changes from here on. A schema of a generation that the
  /// partition has already, or of a lower one, changes nothing.
  record Configure(long group, PartitionSchema schema) implements Change {}

  /// Has a partition whose table is deleted keep nothing but its change records: its stream ends,
  /// indexes and expiry too, and its items go ([PartitionSchema#RETIRED]).
  record Retire(long group) implements Change {}

  /// Lets change records go that nobody needs any more.
  ///
  /// @param upTo the newest of them
  /// @param generation of the schema of whose followers that was found: where the partition has
  ///   another meanwhile, a new follower may need them, and nothing changes
  record Forget(long group, ChangePosition upTo, long generation) implements Change {}

  /// Has a global index follow a partition of its table. Where the index is not at the batch's
  /// beginning nothing changes, and the answer is a condition that failed with the item of its
  /// [IndexPosition]: so a batch that comes twice, late or out of turn does no harm.
  ///
  /// @param group of the index's partition
  record Follow(long group, IndexBatch batch) implements Change {}

  /// Makes expiry entries for items that were there before their table's items expired.
  ///
  /// @param attribute the one meant; where the partition's is another, nothing changes
  /// @param items stored keys of items that may lack theirs
  /// @param next from where the filling goes on; empty when it is finished
  @SuppressWarnings("ArrayRecordComponent")
  record FillExpiry(long group, String attribute, List<byte[]> items, byte[] next)
      implements Change {}

  /// The first phase of a transaction of several groups: judges its actions here and, if all can be
  /// done, locks their items until [Finish]. Answered with `Transacted` or `Canceled`.
  record Prepare(long group, Transaction transaction, List<TransactionAction> actions)
      implements Change {}

  /// A whole transaction of one group, as one entry. Answered with `Transacted`, `Canceled`,
  /// `TooLarge` or `OtherEpoch`.
  ///
  /// @param mark what it leaves, because the ledger has to know of it; or null
  record Transact(long group, @Nullable Mark mark, List<TransactionAction> actions)
      implements Change {}

  /// The second phase: does what was prepared, or gives it up, and unlocks. Repeatable. Answered
  /// with `Applied`.
  ///
  /// @param commitMicros what the transaction's commit time is at least, µs since 1970
  record Finish(long group, TransactionId transaction, boolean commits, long commitMicros)
      implements Change {}

  /// Whether a transaction of this group alone has happened. Answered with `Happened`.
  ///
  /// @param ends whether it must not happen from here on: then the group goes on to the next epoch
  record AskMark(long group, Mark mark, boolean ends) implements Change {}

  /// Removes marks of which the ledger knows. Repeatable. Answered with `Applied`.
  record Unmark(long group, List<TransactionId> transactions) implements Change {}

  /// Has the partition end, and two others go on in its place: once nothing of a transaction is
  /// left there and all members are level, or not at all. Answered with `Applied` when that has
  /// happened on the node that was asked; `Rejected` where it cannot be split so; else it may be
  /// asked again.
  ///
  /// @param at where the second child begins, by what comes behind the table's number and kind
  /// @param first group of the first child; that of the second is the number behind it
  record Divide(long group, Bytes at, long first) implements Change {}

  /// What is asked of several items at one moment: of the leader, answered with a
  /// [TogetherOutcome].
  sealed interface Together extends Request {
    /// Stored keys of items.
    List<byte[]> keys();

    @Override
    default boolean consistent() {
      return true;
    }
  }

  /// The items.
  record ReadTogether(long group, List<byte[]> keys) implements Together {}

  /// Whether none of them has changed, or is being changed.
  ///
  /// @param since as of that slot
  record StillTogether(long group, List<byte[]> keys, long since) implements Together {}

  /// The items of a small partition that have changed, for those who follow it. Answered with
  /// `News`.
  ///
  /// @param since behind that slot
  record ReadNews(long group, long since) implements Together {
    @Override
    public List<byte[]> keys() {
      return List.of();
    }
  }

  /// One item.
  ///
  /// @param key its stored key
  @SuppressWarnings("ArrayRecordComponent")
  record Read(long group, byte[] key, boolean consistent) implements Request {}

  /// A page of items.
  record ReadPage(long group, PageRead page, boolean consistent) implements Request {}

  /// The partition itself: how much it holds, and how far it is. Answered with a
  /// [DescriptionOutcome].
  record Describe(long group, boolean consistent) implements Request {}

  /// Where a partition is to be split, so that both parts have as much. Answered with `Halved`.
  ///
  /// @param byLoad of requests, as far as the replica has seen them of late; else of bytes
  record Halve(long group, boolean byLoad) implements Request {
    @Override
    public boolean consistent() {
      return true;
    }
  }

  /// Change records behind a position.
  ///
  /// @param bytesMax not exceeded but by the first record
  record ReadChanges(
      long group, ChangePosition after, int recordsMax, long bytesMax, boolean consistent)
      implements Request {}
}
