package dev.evenkeel.message;

import dev.evenkeel.codec.BinaryItem;
import org.jspecify.annotations.Nullable;

/// The result of reading one item.
public sealed interface ReadOutcome extends Outcome
    permits ReadOutcome.Item, NotLeader, Refused, Unreadable {
  /// The item, or null if it does not exist.
  record Item(@Nullable BinaryItem item) implements ReadOutcome {}
}
