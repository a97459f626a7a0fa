package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import org.jspecify.annotations.Nullable;

/// The faults that a test has requested for one request. The methods do not block, and are called
/// just before an item or page is read or written.
public interface Interference {
  Interference NONE = new Interference() {};

  default boolean throttles(Table table) {
    return false;
  }

  /// Whether a write or a transaction fails as if another transaction held its item.
  default boolean conflicts(Table table) {
    return false;
  }

  /// Returns what an eventually consistent read sees, or null for the current state.
  ///
  /// @param isOfIndex whether it reads a global index
  default @Nullable PastState pastState(Table table, boolean isOfIndex) {
    return null;
  }

  /// Tables and indexes as they once were.
  interface PastState {
    /// Does not block.
    @Nullable BinaryItem item(byte[] storedKey);

    /// May take long.
    Page page(PageRead read);
  }
}
