package dev.evenkeel.replication.partition;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.WriteOutcome;
import dev.evenkeel.data.codec.BinaryItem;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A write with the cached result of its condition. An expensive condition is evaluated off the
/// serial executor so that it does not block other writes. The result stays valid while the item is
/// unchanged.
///
/// @param item the item that the condition was evaluated against, or null if it has not been
///   evaluated
/// @param holds the result of the condition
/// @param attempts how often the condition has been evaluated
record PendingEvaluation(ItemWrite write, @Nullable BinaryItem item, boolean holds, int attempts) {
  /// After this many attempts, the condition on a constantly changing item is evaluated on the
  /// serial executor.
  private static final int ATTEMPTS_MAX = 4;

  PendingEvaluation(ItemWrite write) {
    this(write, null, false, 0);
  }

  /// Whether the condition must first be evaluated off the serial executor.
  ///
  /// @param before the latest state of the item
  boolean isExpensive(@Nullable BinaryItem before) {
    return before != null
        && write.isCostly(before)
        && !Objects.equals(before, item)
        && attempts < ATTEMPTS_MAX;
  }

  /// Evaluates the condition. May run on any thread.
  PendingEvaluation evaluate(@Nullable BinaryItem before) {
    return new PendingEvaluation(write, before, write.mayChange(before), attempts + 1);
  }

  /// Like [CommandBuilder#addWrite], but reuses the cached result if the item is unchanged.
  WriteOutcome addTo(CommandBuilder builder, CommandBuilder.ItemState state) {
    if (item == null || !Objects.equals(item, state.item())) {
      return builder.addWrite(write, state);
    }
    return holds
        ? builder.addWrite(write.unconditional(), state)
        : new WriteOutcome.ConditionFailed(item);
  }
}
