package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.model.TableSchema;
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

  /// Whether `BatchGetItem` returns a table's items in reverse order.
  default boolean reorders(String table) {
    return false;
  }

  /// Returns the token under which a transaction is stored.
  default String token(String given) {
    return given;
  }

  /// Reports the part of a table that a read depends on.
  ///
  /// @param partition null if any item of the table can affect the result
  /// @param sort null unless the read is of one item with a sort key
  default void beforeRead(
      TableSchema table, @Nullable AttributeValue partition, @Nullable AttributeValue sort) {}

  /// Reports a write that may still fail.
  default void beforeWrite(ItemWrite write) {}

  /// Reports that a write of [#beforeWrite] was applied.
  default void afterWrite(ItemWrite write) {}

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
