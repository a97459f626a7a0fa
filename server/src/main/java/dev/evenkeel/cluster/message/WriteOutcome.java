package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.codec.IndexCharges;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Capacity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of a write.
public sealed interface WriteOutcome extends Outcome
    permits WriteOutcome.Applied,
        WriteOutcome.ConditionFailed,
        WriteOutcome.Rejected,
        WriteOutcome.Conflict,
        WriteOutcome.Unavailable,
        WriteOutcome.Unknown,
        WriteOutcome.MultiItem,
        NotLeader {
  /// The write is durable on a quorum and has been applied.
  ///
  /// @param before the old item, or null
  /// @param after the new item, or null
  /// @param indexHalves the charges for the indexes that were written; see [IndexCharges]
  /// @param collectionBytes the size of the item collection afterwards; −1 without local indexes
  record Applied(
      @Nullable BinaryItem before,
      @Nullable BinaryItem after,
      Map<String, Long> indexHalves,
      long collectionBytes)
      implements WriteOutcome {}

  /// The effect of one write in a batch or transaction: the parts of `Applied` that are needed to
  /// compute consumed capacity.
  ///
  /// @param bytesBefore the size of the old item, or 0 if there was none
  /// @param bytesAfter the size of the new item, or 0 if there is none
  /// @param indexHalves see [IndexCharges]
  /// @param collectionBytes the size of the item collection afterwards; −1 without local indexes
  record Effect(
      long bytesBefore, long bytesAfter, Map<String, Long> indexHalves, long collectionBytes) {
    public static Effect of(Applied applied) {
      return new Effect(
          BinaryItem.sizeOf(applied.before),
          BinaryItem.sizeOf(applied.after),
          applied.indexHalves,
          applied.collectionBytes);
    }

    /// Returns the half write units for the item itself.
    public long itemHalves() {
      return Capacity.writeHalves(bytesBefore, bytesAfter)
          + indexHalves.getOrDefault(IndexCharges.ITEM, 0L);
    }

    /// Returns the half write units by index name.
    public Map<String, Long> entryHalves() {
      return IndexCharges.halves(indexHalves);
    }

    /// Returns the bytes that the write counts towards a transaction's size limit.
    public long transactionBytes() {
      return Math.max(bytesBefore, bytesAfter);
    }
  }

  /// The condition failed for this item. Nothing changed.
  record ConditionFailed(@Nullable BinaryItem item) implements WriteOutcome {}

  /// The change is invalid for the item. Nothing changed.
  record Rejected(ApiException error) implements WriteOutcome {}

  /// The item is locked by a transaction. Nothing changed.
  record Conflict() implements WriteOutcome {}

  /// Outcomes that a write to a single item cannot have.
  sealed interface MultiItem extends WriteOutcome {}

  /// The results of a batch write.
  ///
  /// @param parts one per write, in request order
  record Batch(List<Part> parts) implements MultiItem {}

  /// The result of one write in a batch.
  sealed interface Part {
    /// The write was applied.
    record Done(Effect effect) implements Part {}

    /// @param outcome the failure; never a successful outcome
    record NotDone(WriteOutcome outcome) implements Part {}
  }

  /// All actions were applied or, for `Prepare`, are locked and ready to commit.
  ///
  /// @param commitMicros the entry's commit time in epoch microseconds
  record Transacted(long commitMicros, List<Effect> effects) implements MultiItem {}

  /// The transaction was cancelled and no action was applied.
  ///
  /// @param reasons one per action, in request order
  record Canceled(List<Reason> reasons) implements MultiItem {
    /// Returns the total size of the items in the reasons.
    public long itemBytes() {
      long bytes = 0;
      for (Reason reason : reasons) {
        bytes += reason instanceof Reason.ConditionFailed(var item) ? BinaryItem.weightOf(item) : 0;
      }
      return bytes;
    }
  }

  /// Why an action of a transaction failed.
  sealed interface Reason {
    /// The action itself would have succeeded.
    record None() implements Reason {
      public static final None INSTANCE = new None();
    }

    /// The action's condition failed.
    ///
    /// @param item the existing item if the action requested it, otherwise null
    record ConditionFailed(@Nullable BinaryItem item) implements Reason {}

    /// The change is invalid for the item.
    record Rejected(ApiException error) implements Reason {}

    /// The item is locked by another transaction.
    record Conflict() implements Reason {
      public static final Conflict INSTANCE = new Conflict();
    }
  }

  /// The actions do not fit in one log entry, so this single-group transaction must use the
  /// two-phase protocol. As part of a batch: the write must be sent again. Nothing changed.
  record TooLarge() implements MultiItem {}

  /// The request's commit marker is for a different transaction epoch than the group's. Nothing
  /// changed.
  ///
  /// @param epoch the group's current epoch
  record OtherEpoch(long epoch) implements MultiItem {}

  /// Whether a transaction has committed.
  record CommitStatus(boolean committed) implements MultiItem {}

  /// The state of a global table's partition after `Request.Synchronize`.
  ///
  /// @param previousMarkMicros the commit time of the previous such request
  record Synchronized(ReplicationState state, long previousMarkMicros) implements MultiItem {}

  /// A server-side problem prevented the write. Nothing changed, and the caller may retry later.
  record Unavailable(String reason) implements WriteOutcome {}

  /// The write may have been applied, or may still be applied after a restart. The caller must not
  /// treat this as a failure.
  record Unknown(String reason) implements WriteOutcome {}
}
