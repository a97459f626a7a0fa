package dev.evenkeel.cluster.router;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.PartitionKeys;
import dev.evenkeel.data.model.Partition;
import java.util.List;

/// Reads a page that may span several partitions. Reads them one at a time in key order, each with
/// the page's remaining limits, until the page is full or the range ends.
final class PageScanner {
  /// Reads one partition's part of a page.
  @FunctionalInterface
  interface Reader {
    Page read(long group, PageRead part);
  }

  private PageScanner() {}

  /// @param partitions the partitions that the range overlaps, in key order
  static Page read(List<Partition> partitions, PageRead read, Reader reader) {
    if (partitions.size() == 1) {
      return reader.read(partitions.getFirst().group(), read);
    }
    Page all = Page.NONE;
    for (Partition partition : read.descending() ? partitions.reversed() : partitions) {
      if (all.last() == null) {
        PageRead part = read.remainderAfter(all, PartitionKeys.within(partition, read.range()));
        all = all.plus(reader.read(partition.group(), part));
      }
    }
    return all;
  }
}
