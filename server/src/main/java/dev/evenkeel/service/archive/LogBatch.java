package dev.evenkeel.service.archive;

import dev.evenkeel.cluster.message.HashChain;
import org.jspecify.annotations.Nullable;

/// Describes consecutive chosen entries of a group. The name of a batch holds all fields, so a
/// listing is enough to detect missing entries and a broken chain.
///
/// @param last the last slot, which comes first in the name
/// @param micros the highest commit time up to the last entry, in µs since the epoch; 0 if there is
///   none
/// @param bytes uncompressed size of the entries
/// @param digest checksum of the entries
/// @param before the chain before the first entry; null in cluster version 2, like `after`
record LogBatch(
    long last,
    long first,
    long micros,
    long bytes,
    int digest,
    @Nullable HashChain before,
    @Nullable HashChain after) {
  static final int FIELDS = 8;
  private static final int UNCHAINED_FIELDS = 5;

  long[] numbers() {
    long crc = Integer.toUnsignedLong(digest);
    return before == null || after == null
        ? new long[] {last, first, micros, bytes, crc}
        : new long[] {
          last, first, micros, bytes, crc, before.origin(), before.hash(), after.hash()
        };
  }

  String name(String directory) {
    return directory + ArchiveLayout.joined(numbers());
  }

  /// Returns null if the numbers are not those of a batch.
  static @Nullable LogBatch of(long[] numbers) {
    boolean isChained = numbers.length == FIELDS;
    if (!isChained && numbers.length != UNCHAINED_FIELDS) {
      return null;
    }
    return new LogBatch(
        numbers[0],
        numbers[1],
        numbers[2],
        numbers[3],
        (int) numbers[4],
        isChained ? new HashChain(numbers[5], numbers[6]) : null,
        isChained ? new HashChain(numbers[5], numbers[7]) : null);
  }
}
