package dev.evenkeel.partition;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.message.ItemWrite;
import dev.evenkeel.message.WriteOutcome;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A write with the cached result of its condition. An expensive condition is evaluated off the
/// serial executor so that it does not block other writes. The result stays valid while the item is
/// unchanged.
///
/// @param item the item that the condition was evaluated against, or null if it has not been
///     evaluated
/// @param holds the result of the condition
/// @param times how often the condition has been evaluated
record Trial(ItemWrite write, @Nullable BinaryItem item, boolean holds, int times) {
  /// After this many attempts, the condition on a constantly changing item is evaluated on the
  /// serial executor.
  private static final int TIMES_MAX = 4;

  Trial(ItemWrite write) {
    this(write, null, false, 0);
  }

  /// Whether the condition must first be evaluated off the serial executor.
  ///
  /// @param before the latest state of the item
  boolean takesLong(@Nullable BinaryItem before) {
    return before != null
        && write.isCostly(before)
        && !Objects.equals(before, item)
        && times < TIMES_MAX;
  }

  /// Evaluates the condition. May run on any thread.
  Trial judged(@Nullable BinaryItem before) {
    return new Trial(write, before, write.mayChange(before), times + 1);
  }

  /// Like [Draft#change], but reuses the cached result if the item is unchanged.
  WriteOutcome change(Draft draft, Draft.Newest newest) {
    if (item == null || !Objects.equals(item, newest.item())) {
      return draft.change(write, newest);
    }
    return holds
        ? draft.change(write.unconditional(), newest)
        : new WriteOutcome.ConditionFailed(item);
  }
}
