package dev.evenkeel.cluster.catalogue;

import static dev.evenkeel.cluster.catalogue.ItemFields.asBytes;
import static dev.evenkeel.cluster.catalogue.ItemFields.asList;
import static dev.evenkeel.cluster.catalogue.ItemFields.asNumber;
import static dev.evenkeel.cluster.catalogue.ItemFields.asText;
import static dev.evenkeel.cluster.catalogue.ItemFields.tuple;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.AttributeValue.B;
import dev.evenkeel.data.model.AttributeValue.N;
import dev.evenkeel.data.model.AttributeValue.S;
import dev.evenkeel.data.model.Partitioning;
import dev.evenkeel.data.model.Split;
import dev.evenkeel.data.model.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/// Encodes the partitioning of a table or global index within the table's catalogue entry.
///
/// Attributes: `partitions` if it was created with several, and `splits` [[parent, at, first, when,
/// state]…] if there were any. Completed splits may be in the pages of the list `splits/<ID>`,
/// where their state is always SETTLED; `retained` [parent…] then lists those that are still DONE.
final class PartitioningItem {
  /// An upper bound of the encoded size of a split, without its key.
  private static final int SPLIT_BYTES = 50;

  /// An upper bound of the encoded size of an element of `retained`.
  private static final int RETAINED_BYTES = 8;

  private static final String PARTITIONS = "partitions";
  private static final String SPLITS = "splits";
  private static final String RETAINED = "retained";

  private PartitioningItem() {}

  static String listName(long number) {
    return SPLITS + "/" + number;
  }

  /// Returns the splits before the first planned one, which may still be removed.
  static PagedCodec.Prefix<Split> prefix(Partitioning partitioning) {
    List<Split> splits = partitioning.splits();
    int end = 0;
    while (end < splits.size() && splits.get(end).state() != Split.State.PLANNED) {
      end++;
    }
    return new PagedCodec.Prefix<>(
        listName(partitioning.table()),
        splits.subList(0, end),
        split -> split(split.with(Split.State.SETTLED)));
  }

  /// Returns an upper bound of the bytes that a table's splits take in its item.
  static long bytes(Table table) {
    long bytes = 0;
    for (Partitioning each : table.partitionings()) {
      int paged = prefix(each).elements().size();
      for (Split split : each.splits().subList(paged, each.splits().size())) {
        bytes += SPLIT_BYTES + split.at().length();
      }
      bytes += (long) RETAINED_BYTES * each.retained().size();
    }
    return bytes;
  }

  static void encode(Partitioning partitioning, ToIntFunction<String> pages, ItemFields stored) {
    if (partitioning.initialCount() > 1) {
      stored.put(PARTITIONS, partitioning.initialCount());
    }
    List<Split> splits = partitioning.splits();
    int paged = pages.applyAsInt(listName(partitioning.table()));
    if (!splits.isEmpty()) {
      stored.putList(SPLITS, splits.subList(paged, splits.size()), PartitioningItem::split);
    }
    if (paged > 0) {
      stored.putList(
          RETAINED,
          splits.subList(0, paged).stream()
              .filter(each -> each.state() == Split.State.DONE)
              .toList(),
          split -> N.of(split.parent()));
    }
  }

  static Partitioning decode(long number, ItemFields stored, PagedCodec.Pages pages) {
    List<Split> splits = new ArrayList<>(pages.read(listName(number), PartitioningItem::split));
    if (stored.has(RETAINED)) {
      Set<Long> retained = new HashSet<>(stored.list(RETAINED, ItemFields::asNumber));
      splits.replaceAll(
          each -> retained.contains(each.parent()) ? each.with(Split.State.DONE) : each);
    }
    if (stored.has(SPLITS)) {
      splits.addAll(stored.list(SPLITS, PartitioningItem::split));
    }
    return new Partitioning(
        number, stored.has(PARTITIONS) ? (int) stored.number(PARTITIONS) : 1, splits);
  }

  private static AttributeValue split(Split split) {
    return tuple(
        N.of(split.parent()),
        new B(split.at()),
        N.of(split.first()),
        N.of(split.millis()),
        new S(split.state().name()));
  }

  private static Split split(AttributeValue stored) {
    List<AttributeValue> split = asList(stored);
    return new Split(
        asNumber(split.get(0)),
        asBytes(split.get(1)),
        asNumber(split.get(2)),
        asNumber(split.get(3)),
        Split.State.valueOf(asText(split.get(4))));
  }
}
