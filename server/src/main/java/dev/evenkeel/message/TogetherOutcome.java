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
  /// @param isWhole whether these are all changes. If not, either more follow ([#hasMore]), or the
  ///   changes are no longer known and the whole partition has to be read
  /// @param keys stored keys of the items
  /// @param items as they are now, in the same order; null where there is none any more
  record News(long slot, boolean isWhole, List<Bytes> keys, List<@Nullable BinaryItem> items)
      implements TogetherOutcome {
    /// One message ends with the item that reaches this size.
    public static final long PAGE_BYTES = 4 << 20;

    /// Whether this is a page, and more changes follow its slot. Releases without paging see only
    /// that it is incomplete, and read the whole partition instead.
    public boolean hasMore() {
      return !isWhole && !keys.isEmpty();
    }
  }

  /// A transaction is ongoing for an item, or it has changed meanwhile.
  ///
  /// @param place of the first such key among those asked for
  record Conflict(int place) implements TogetherOutcome {}
}
