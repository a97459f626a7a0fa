package dev.evenkeel.router;

import dev.evenkeel.codec.PartitionKeys;
import dev.evenkeel.message.Page;
import dev.evenkeel.message.PageRead;
import dev.evenkeel.model.Partition;
import java.util.List;

/// Reads a page that may span several partitions. Reads them one at a time in key order, each with
/// the page's remaining limits, until the page is full or the range ends.
final class Pages {
  /// Reads one partition's part of a page.
  @FunctionalInterface
  interface Reader {
    Page read(long group, PageRead part);
  }

  private Pages() {}

  /// @param partitions the partitions that the range overlaps, in key order
  static Page read(List<Partition> partitions, PageRead read, Reader reader) {
    if (partitions.size() == 1) {
      return reader.read(partitions.getFirst().group(), read);
    }
    Page all = Page.NONE;
    for (Partition partition : read.descending() ? partitions.reversed() : partitions) {
      if (all.last() == null) {
        PageRead part = read.behind(all, PartitionKeys.within(partition, read.range()));
        all = all.plus(reader.read(partition.group(), part));
      }
    }
    return all;
  }
}
