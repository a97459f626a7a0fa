package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The table in which the database stores its own metadata, such as the catalogue. It lives in the
/// system partition and is written like any other table, so acknowledged changes are durable.
/// Methods block, so call them from a virtual thread.
///
/// Each item has the string key attribute [#KEY] and the number attribute [#VERSION], which
/// increases with each change. Every write is conditional on the entire item that was read before.
/// Write items through a [SystemRecord].
///
/// Every method throws [dev.evenkeel.data.model.ApiException] with an InternalServerError if the
/// system partition does not respond. A write may still have been applied in that case.
public interface SystemTable {
  String KEY = "key";
  String VERSION = "version";

  /// Returns the key of a stored item.
  static String key(BinaryItem item) {
    if (item.get(KEY) instanceof AttributeValue.S(var key)) {
      return key;
    }
    throw new IllegalStateException("system table item has no key");
  }

  /// Returns the version of a stored item.
  static long version(BinaryItem item) {
    if (item.get(VERSION) instanceof AttributeValue.N(var version)) {
      return version.longValueExact();
    }
    throw new IllegalStateException("system table item has no version");
  }

  @Nullable BinaryItem get(String key);

  /// Returns all items, sorted by key. They are read in pages, so the result is not a snapshot. To
  /// avoid missing a change, get the position from [#updates] first.
  List<BinaryItem> all();

  /// Returns the changes since an earlier call, so that callers need not reread the whole table.
  ///
  /// @param since the [Updates#position] returned by the earlier call, or 0 if there was none
  default Updates updates(long since) {
    return Updates.UNKNOWN;
  }

  /// Like [#updates], but reads the whole table if the changes are no longer known. Every item then
  /// counts as changed.
  ///
  /// @param known returns the keys that the caller has cached
  default Updates updatesOrAll(long since, Supplier<Collection<String>> known) {
    Updates updates = updates(since);
    if (updates.isComplete) {
      return updates;
    }
    List<BinaryItem> all = all();
    Set<String> deleted = new TreeSet<>(known.get());
    all.forEach(item -> deleted.remove(key(item)));
    return new Updates(updates.position, false, all, List.copyOf(deleted));
  }

  /// A set of changes to the system table.
  ///
  /// @param position the value to pass to the next call
  /// @param isComplete whether the set is complete; if not, other items may have changed too
  /// @param changed the current state of the changed items
  /// @param deleted the keys of the deleted items
  record Updates(
      long position, boolean isComplete, List<BinaryItem> changed, List<String> deleted) {
    static final Updates UNKNOWN = new Updates(0, false, List.of(), List.of());
  }

  /// Stores the item if the current item equals `expected`. A null `expected` means that no item
  /// may exist.
  ///
  /// @return whether the item was stored
  boolean putIf(BinaryItem item, @Nullable BinaryItem expected);

  /// Deletes the item with the key of `expected` if it equals `expected`.
  ///
  /// @return whether it was deleted
  boolean deleteIf(BinaryItem expected);
}
