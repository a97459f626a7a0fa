package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue;
import java.util.List;
import java.util.function.Predicate;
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

  /// A set of changes to the system table.
  ///
  /// @param position the value to pass to the next call
  /// @param isComplete whether the set is complete; if not, the caller must reread the whole table
  /// @param changed the current state of the changed items
  /// @param isDeleted whether the item with a given key was deleted
  record Updates(
      long position, boolean isComplete, List<BinaryItem> changed, Predicate<String> isDeleted) {
    static final Updates UNKNOWN = new Updates(0, false, List.of(), _ -> false);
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
