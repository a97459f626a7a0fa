package dev.evenkeel.catalogue;

import dev.evenkeel.codec.BinaryItem;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The table of this database in which the database keeps its own records: the catalogue. It lives
/// in the system partition and is written like any other table, so a change that is acknowledged is
/// durable. Call it from a virtual thread: it blocks.
///
/// An item has the string attribute [#KEY], its key, and the number attribute [#VERSION], which the
/// writer raises with each change. Every write is conditional on the whole item that was read
/// before.
///
/// Each method throws [dev.evenkeel.model.ApiException] with an InternalServerError when the system
/// partition cannot answer; a write may then have happened.
public interface SystemTable {
  String KEY = "key";
  String VERSION = "version";

  /// The version of an item that was read.
  static long version(BinaryItem item) {
    if (item.get(VERSION) instanceof AttributeValue.N(var version)) {
      return version.longValueExact();
    }
    throw new IllegalStateException("an item of the system table has a version");
  }

  @Nullable BinaryItem get(String key);

  /// All items, by key. They are read in pages, so they are not a snapshot: to miss no change, get
  /// the position from [#news] first.
  List<BinaryItem> all();

  /// What has changed since the table was looked at last, so that nobody has to read all of it
  /// again.
  ///
  /// @param since [News#position] of that time; 0 for none
  default News news(long since) {
    return News.UNKNOWN;
  }

  /// What has changed.
  ///
  /// @param position from where to ask on
  /// @param isWhole whether that is all; else all has to be read
  /// @param changed items as they are now
  /// @param isGone whether the item of a key was deleted
  record News(long position, boolean isWhole, List<BinaryItem> changed, Predicate<String> isGone) {
    static final News UNKNOWN = new News(0, false, List.of(), _ -> false);
  }

  /// Stores the item if the stored one equals `expected`, or, where `expected` is null, if there is
  /// none.
  ///
  /// @return whether it was stored
  boolean putIf(BinaryItem item, @Nullable BinaryItem expected);

  /// Deletes the item with the key of `expected` if it equals `expected`.
  ///
  /// @return whether it was deleted
  boolean deleteIf(BinaryItem expected);
}
