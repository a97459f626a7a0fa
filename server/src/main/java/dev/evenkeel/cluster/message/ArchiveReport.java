package dev.evenkeel.cluster.message;

import dev.evenkeel.data.codec.WireReader;
import dev.evenkeel.data.codec.WireWriter;
import java.io.IOException;

/// The archive status of the partitions that one node is responsible for.
///
/// @param lagSeconds how far the archive lags behind the partitions that the node leads
/// @param verifiedMillis when the archive was last verified against the stored data, in epoch
///   milliseconds
/// @param compared the number of partitions verified; 0 if none has been yet
/// @param problem empty if all of them matched
public record ArchiveReport(long lagSeconds, long verifiedMillis, int compared, String problem) {
  private static final int BYTES_TYPICAL = 24;

  byte[] encode() {
    return new WireWriter(BYTES_TYPICAL)
        .int64(lagSeconds)
        .int64(verifiedMillis)
        .varint(compared)
        .text(problem)
        .finish();
  }

  /// Ignores trailing bytes, which a later version may add.
  static ArchiveReport decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    return new ArchiveReport(in.int64(), in.int64(), in.varint(), in.text());
  }
}
