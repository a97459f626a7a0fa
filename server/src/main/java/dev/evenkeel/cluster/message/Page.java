package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.BinaryItem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a [PageRead].
///
/// @param items the items that passed the filter, in order
/// @param evaluated the number of items evaluated
/// @param bytes their size according to AWS's rules, before filtering and projection
/// @param fetchedBytes the total size of the items fetched for index entries, each rounded up to
///   whole read blocks; 0 if none were fetched
/// @param last the last item or entry evaluated if the page ended before the end of the range,
///   otherwise null
public record Page(
    List<BinaryItem> items,
    int evaluated,
    long bytes,
    long fetchedBytes,
    @Nullable BinaryItem last) {
  public static final Page NONE = new Page(List.of(), 0, 0, 0, null);

  /// Returns this page followed by its continuation from another partition.
  public Page plus(Page next) {
    if (evaluated == 0) {
      return next;
    }
    List<BinaryItem> all = new PageItems();
    all.addAll(items);
    all.addAll(next.items);
    return new Page(
        all,
        evaluated + next.evaluated,
        bytes + next.bytes,
        fetchedBytes + next.fetchedBytes,
        next.last);
  }
}
