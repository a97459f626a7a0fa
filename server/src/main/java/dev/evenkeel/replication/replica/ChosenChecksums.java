package dev.evenkeel.replication.replica;

import dev.evenkeel.cluster.message.HashChain;
import dev.evenkeel.engine.paxos.Entry;
import java.util.Arrays;

/// The checksums of a follower's latest chosen entries. The log bypasses the page cache, so
/// comparing the archive with the log itself would read every write from the disk again.
///
/// Recording starts when checksums are first taken, and stops if nothing takes them for too long.
/// Accessed only on the serial executor.
final class ChosenChecksums {
  private static final int COUNT_MAX = 1 << 16;
  private static final long[] NONE = {};

  private boolean isRecording;

  /// The first `count` values belong to the slots from `first` on.
  private long[] checksums = NONE;

  private long first;
  private int count;

  void add(Entry entry) {
    if (count == COUNT_MAX || (count > 0 && entry.slot() != first + count)) {
      stop();
    }
    if (isRecording) {
      first = count == 0 ? entry.slot() : first;
      if (count == checksums.length) {
        checksums = Arrays.copyOf(checksums, Math.max(8, 2 * count));
      }
      checksums[count++] = HashChain.checksum(ArchivedLog.encode(entry));
    }
  }

  void stop() {
    isRecording = false;
    checksums = NONE;
    count = 0;
  }

  /// Returns the checksums from one slot up to at most another, or none if the first is unknown.
  /// Forgets them and all earlier ones.
  long[] take(long from, long last) {
    isRecording = true;
    if (from < first) {
      return NONE;
    }
    int start = (int) Math.min(count, from - first);
    int end = (int) Math.min(count, last + 1 - first);
    long[] taken = Arrays.copyOfRange(checksums, start, end);
    checksums = Arrays.copyOfRange(checksums, end, count);
    first += end;
    count -= end;
    return taken;
  }
}
