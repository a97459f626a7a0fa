package dev.evenkeel.service.index;

import dev.evenkeel.cluster.message.ChangePosition;
import dev.evenkeel.cluster.message.ChangeRecord;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.AttributeValue.Bytes;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One read of a table partition, which all partitions of an index share.
///
/// @param records consecutive change records
/// @param upTo the position up to which `records` is complete
/// @param isCurrent whether `records` includes every change that was applied before it was read
/// @param page null unless the round is current, and the page was read before the records
record Round(
    List<ChangeRecord> records, ChangePosition upTo, boolean isCurrent, @Nullable Backfill page) {
  /// Returns the stored size of all items.
  long bytes() {
    return Stream.concat(
            records.stream().flatMap(each -> Stream.of(each.before(), each.after())),
            page == null ? Stream.empty() : page.items.stream())
        .mapToLong(item -> item == null ? 0 : item.bytes().length)
        .sum();
  }

  /// A page of table items, in stored key order.
  ///
  /// @param end the backfill cursor after the page
  record Backfill(List<BinaryItem> items, Bytes end) {}
}
