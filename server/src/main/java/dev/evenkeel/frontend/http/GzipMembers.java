package dev.evenkeel.frontend.http;

import dev.evenkeel.data.text.BulkInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/// Decompresses a gzip file, which is a sequence of possibly empty members (RFC 1952, section 2.2).
///
/// The JDK's stream recurses for each empty member, so thousands of them overflow the stack. Here
/// the work is bounded by the file's length and by a limit on the number of members.
final class GzipMembers extends BulkInputStream {
  /// Most files have one member. Tools that compress 64 KB blocks separately produce a few hundred
  /// for a large body.
  private static final int MEMBERS_MAX = 1_000;

  private static final int MAGIC = 0x8b1f;
  private static final int DEFLATE = 8;
  private static final int HEADER_CRC = 2;
  private static final int EXTRA = 4;
  private static final int NAME = 8;
  private static final int COMMENT = 16;

  /// The modification time, extra flags and operating system.
  private static final int IGNORED_BYTES = 6;

  private final byte[] file;
  private final Inflater inflater = new Inflater(true);
  private final CRC32 crc = new CRC32();

  /// The offset of the next header or trailer byte.
  private int at;

  private int members;
  private boolean ended;

  /// @throws IOException if the file does not start with a valid gzip header
  GzipMembers(byte[] file) throws IOException {
    this.file = file;
    if (!isMember()) {
      throw new IOException("not in gzip format");
    }
    begin();
  }

  @Override
  public int read(byte[] into, int offset, int count) throws IOException {
    Objects.checkFromIndexSize(offset, count, into.length);
    while (count > 0 && !ended) {
      int inflated = inflate(into, offset, count);
      if (inflated > 0) {
        crc.update(into, offset, inflated);
        return inflated;
      }
      if (!inflater.finished()) {
        throw new EOFException("truncated gzip member");
      }
      end();
      if (isMember()) {
        begin();
      } else {
        ended = true;
      }
    }
    return ended ? -1 : 0;
  }

  private int inflate(byte[] into, int offset, int count) throws IOException {
    try {
      return inflater.inflate(into, offset, count);
    } catch (DataFormatException e) {
      throw new IOException("corrupt gzip member", e);
    }
  }

  /// Whether another member starts at the current offset. Any other trailing data is ignored.
  private boolean isMember() {
    return file.length - at >= 2 && ((file[at] & 0xff) | (file[at + 1] & 0xff) << 8) == MAGIC;
  }

  private void begin() throws IOException {
    if (++members > MEMBERS_MAX) {
      throw new IOException("more than " + MEMBERS_MAX + " members");
    }
    int start = at;
    skip(2);
    if (next() != DEFLATE) {
      throw new IOException("unknown compression method");
    }
    int flags = next();
    skip(IGNORED_BYTES);
    if ((flags & EXTRA) != 0) {
      skip(next16());
    }
    if ((flags & NAME) != 0) {
      skipString();
    }
    if ((flags & COMMENT) != 0) {
      skipString();
    }
    if ((flags & HEADER_CRC) != 0) {
      crc.reset();
      crc.update(file, start, at - start);
      require((crc.getValue() & 0xffff) == next16());
    }
    crc.reset();
    inflater.reset();
    inflater.setInput(file, at, file.length - at);
  }

  /// Checks the trailer.
  private void end() throws IOException {
    at = file.length - inflater.getRemaining();
    require(next32() == crc.getValue());
    require(next32() == (inflater.getBytesWritten() & 0xffffffffL));
  }

  private static void require(boolean matches) throws IOException {
    if (!matches) {
      throw new IOException("gzip checksum mismatch");
    }
  }

  private int next() throws IOException {
    if (at == file.length) {
      throw new EOFException("truncated gzip member");
    }
    return file[at++] & 0xff;
  }

  private int next16() throws IOException {
    return next() | next() << 8;
  }

  private long next32() throws IOException {
    return next16() | (long) next16() << 16;
  }

  private void skip(int count) throws IOException {
    if (count > file.length - at) {
      throw new EOFException("truncated gzip member");
    }
    at += count;
  }

  private void skipString() throws IOException {
    while (next() != 0) {
      // Skip to the terminating zero byte.
    }
  }

  @Override
  public void close() {
    inflater.end();
  }
}
