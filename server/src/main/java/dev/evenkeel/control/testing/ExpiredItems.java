package dev.evenkeel.control.testing;

import dev.evenkeel.cluster.message.ItemWrite;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Expiry;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.engine.storage.Lookup;
import dev.evenkeel.replication.partition.ItemExpiry;
import dev.evenkeel.service.expiry.TableSweep;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes expired items present or absent for a run.
///
/// The server deletes an item about a second after it expires, and AWS within days. Whether a run
/// sees the item must not depend on timing, so each run either deletes it first or keeps it.
///
/// @param history shows the items that were deleted before the sweep began
record ExpiredItems(ControlledDatabase database, List<WriteHistory.Entry> history) {
  /// Deletes a table's expired items. Blocks.
  ///
  /// @return whether the table has had any
  boolean delete(Table table) {
    if (attribute(table) == null) {
      return false;
    }
    TableSweep sweep =
        new TableSweep(database.catalogue(), database.router(), database.environment());
    return sweep.run(table.name()) > 0 || !written(table).isEmpty();
  }

  /// Stores the expired items that the test has written again. Blocks.
  void restore(Table table) {
    for (BinaryItem item : written(table)) {
      ItemWrite put = ItemWrite.of(table.schema(), item, new ItemWrite.Change.Put(item));
      if (!(database.lookup(put) instanceof Lookup.Found) && !database.write(put)) {
        throw ApiException.internal(
            "An expired item of table " + table.name() + " cannot be restored");
      }
    }
  }

  private List<BinaryItem> written(Table table) {
    long now = database.environment().clock().wallMillis() / 1_000;
    return history.stream()
        .filter(entry -> entry.item().table().equals(table.name()))
        .flatMap(entry -> Stream.ofNullable(newItem(entry.change())))
        .filter(item -> ItemExpiry.isDue(item, attribute(table), now))
        .toList();
  }

  private static @Nullable BinaryItem newItem(CallEffects.Change change) {
    try {
      return change.write().applyTo(change.oldItem());
    } catch (ApiException _) {
      // A concurrent write has changed the item between its lookup and this write.
      return null;
    }
  }

  /// Returns the table's TTL attribute, or null.
  static @Nullable String attribute(Table table) {
    @Nullable Expiry expiry = table.derivedState().expiry();
    return expiry == null || expiry.status() == Expiry.Status.DISABLING ? null : expiry.attribute();
  }
}
