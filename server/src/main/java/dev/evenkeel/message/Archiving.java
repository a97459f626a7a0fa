package dev.evenkeel.message;

import dev.evenkeel.codec.WireReader;
import dev.evenkeel.codec.WireWriter;
import java.io.IOException;

/// How the archive is, as far as one node is in charge of it.
///
/// @param behindSeconds since when it lacks something of what that node leads
/// @param rehearsedMillis when that was last compared with what is stored, ms since 1970
/// @param compared how many partitions; 0 where none was yet
/// @param problem empty where all were equal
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

  /// A later version may say more behind it.
  static Archiving decode(byte[] bytes) throws IOException {
    WireReader in = new WireReader(bytes);
    return new Archiving(in.int64(), in.int64(), in.varint(), in.text());
  }
}
