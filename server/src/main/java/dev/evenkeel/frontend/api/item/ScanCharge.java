package dev.evenkeel.frontend.api.item;

import dev.evenkeel.cluster.message.Page;
import dev.evenkeel.cluster.message.PageRead;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.Limits;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Bills a scan for the partitions that it passes.
///
/// An on-demand table starts with four partitions on AWS. A scan pays at least one read for each
/// that it visits, even an empty one. Evenkeel may store such a table in one partition, so the
/// quarters of the hash range stand for AWS's partitions.
final class ScanCharge {
  private static final int PARTITIONS = 4;

  private ScanCharge() {}

  /// Returns the page with one more read block for each partition after its first.
  static Page of(Page page, PageRead read, SearchRange scanned) {
    @Nullable BinaryItem last = page.last();
    byte[] end = last != null ? scanned.storedKey(scanned.keyOf(last).toMap()) : read.range().to();
    long more = 0;
    for (int i = 1; i < PARTITIONS; i++) {
      byte[] bound = scanned.segment(i, PARTITIONS).from();
      if (compare(read.range().from(), bound) < 0 && compare(end, bound) > 0) {
        more += Limits.READ_UNIT_BYTES;
      }
    }
    // The first partition costs a block too, even if the page is empty.
    return more == 0
        ? page
        : new Page(
            page.items(),
            page.evaluated(),
            Math.max(1, page.bytes()) + more,
            read.fetch() == null ? 0 : Math.max(1, page.fetchedBytes()) + more,
            page.last());
  }

  /// Ignores the bound's last byte, in which the same bound of another number of segments differs
  /// by rounding.
  private static int compare(byte[] key, byte[] bound) {
    int length = bound.length - 1;
    return Arrays.compareUnsigned(key, 0, Math.min(key.length, length), bound, 0, length);
  }
}
