package dev.evenkeel.message;

import dev.evenkeel.codec.WireReader;
import dev.evenkeel.codec.WireWriter;
import java.io.IOException;

/// The archive status of the partitions that one node is responsible for.
///
/// @param behindSeconds how far the archive lags behind the partitions that the node leads
/// @param rehearsedMillis when the archive was last verified against the stored data, in epoch
///     milliseconds
/// @param compared the number of partitions verified; 0 if none has been yet
/// @param problem empty if all of them matched
public record Archiving(long behindSeconds, long rehearsedMillis, int compared, String problem) {
  private static final int BYTES_USUAL = 24;

  byte[] encode() {
    return new WireWriter(BYTES_USUAL)
        .int64(behindSeconds)
        .int64(rehearsedMillis)
        .varint(compared)
        .text(problem)
        .finish();
  }

  /// Ignores trailing bytes, which a later version may add.
  static Archiving decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    return new Archiving(in.int64(), in.int64(), in.varint(), in.text());
  }
}
