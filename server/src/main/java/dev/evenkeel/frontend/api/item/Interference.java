package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Table;
import org.jspecify.annotations.Nullable;

/// Applies a test's faults to one request, and observes the request's work. The methods do not
/// block, and are called at the point where the fault would have its effect.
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

  /// Whether a page ends after its first item.
  default boolean shortensPage(Table table) {
    return false;
  }

  /// Reports items that were read, before any filter.
  default void onRead(int items) {}

  default void onConsumed(boolean isWrite, long halves) {}

  /// Tables and indexes as they once were.
  interface PastState {
    /// Does not block.
    @Nullable BinaryItem item(byte[] storedKey);

    /// May take long.
    Page page(PageRead read);
  }
}
