package dev.evenkeel.message;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.AttributeValue.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What became of a look at several items of a partition at one moment.
public sealed interface TogetherOutcome extends Outcome
    permits TogetherOutcome.Items,
        TogetherOutcome.Conflict,
        TogetherOutcome.News,
        NotLeader,
        Refused,
        Unreadable {
  /// As they are together.
  ///
  /// @param slot no entry after this had changed any of them
  /// @param items as asked for, null where there is none; empty when only asked whether they are
  ///   unchanged
  record Items(long slot, List<@Nullable BinaryItem> items) implements TogetherOutcome {}

  /// What has changed in a partition.
  ///
  /// @param slot from where to ask on
  /// @param isWhole whether that is all: else nobody knows any more, and all has to be read
  /// @param keys stored keys of the items
  /// @param items as they are now, in the same order; null where there is none any more
  record News(long slot, boolean isWhole, List<Bytes> keys, List<@Nullable BinaryItem> items)
      implements TogetherOutcome {}

  /// A transaction is ongoing for an item, or it has changed meanwhile.
  ///
  /// @param place of the first such key among those asked for
  record Conflict(int place) implements TogetherOutcome {}
}
