package dev.evenkeel.engine.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The header block of a segment.
final class SegmentFormat {
  /// The unit of writing: the smallest amount that a device or the page cache writes at once.
  static final int BLOCK_BYTES = 4096;

  static final int VERSION = 1;

  private static final long MAGIC = 0x45564b4c57414c0aL; // "EVKLWAL\n"
  private static final int CHECKSUM_AT = 12;
  private static final int FIELDS_AT = 16;
  private static final int FIELDS_END = 40;

  private SegmentFormat() {}

  /// Identifies one use of a file as a segment.
  ///
  /// @param salt a random value, regenerated whenever a file becomes a segment
  /// @param bytes the segment size, including the header block
  record Identity(long number, long salt, int bytes) {}

  static ByteBuffer header(Identity identity) {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
    block.putLong(0, MAGIC).putInt(8, VERSION);
    block.putLong(16, identity.number()).putLong(24, identity.salt()).putLong(32, identity.bytes());
    return block.putInt(CHECKSUM_AT, checksum(block));
  }

  /// @param block the file's first block, padded with zeros if the file is shorter
  static Identity parse(String file, ByteBuffer block) throws IOException {
    if (block.getLong(0) != MAGIC) {
      throw new CorruptLogException(file, 0, "it does not start with a segment header");
    }
    int version = block.getInt(8);
    if (checksum(block) != block.getInt(CHECKSUM_AT)) {
      throw new CorruptLogException(file, 0, "the checksum of its header does not match");
    }
    if (version != VERSION) {
      throw new IOException(
          file
              + " has version "
              + version
              + " of the log format, but this release supports version "
              + VERSION
              + ": run the release that wrote it, or a newer one");
    }
    return new Identity(block.getLong(16), block.getLong(24), Math.toIntExact(block.getLong(32)));
  }

  static int checksum(ByteBuffer block) {
    CRC32C crc = new CRC32C();
    crc.update(block.slice(0, CHECKSUM_AT));
    crc.update(block.slice(FIELDS_AT, FIELDS_END - FIELDS_AT));
    return (int) crc.getValue();
  }

  /// Rounds `bytes` up to a multiple of the block size.
  static int blocks(int bytes) {
    return (bytes + BLOCK_BYTES - 1) & -BLOCK_BYTES;
  }
}
