package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import org.jspecify.annotations.Nullable;

/// The result of reading one item.
public sealed interface ReadOutcome extends Outcome
    permits ReadOutcome.Item, NotLeader, ReadRejected, ReadFailed {
  /// The item, or null if it does not exist.
  record Item(@Nullable BinaryItem item) implements ReadOutcome {}
}
