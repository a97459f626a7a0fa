package dev.evenkeel.data.text;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/// Decompresses a gzip file, which is a sequence of possibly empty members (RFC 1952, section 2.2).
///
/// The JDK's stream treats a damaged header after the first member as the end of the file, and so
/// drops the rest without an error. Here all damage is a `ZipException` or an `EOFException`.
public final class GzipMembers extends BulkInputStream {
  /// Most requests have one member. Tools that compress 64 KB blocks separately produce a few
  /// hundred for a large body.
  private static final int REQUEST_MEMBERS_MAX = 1_000;

  private static final int BUFFER_BYTES = 64 << 10;

  private static final int MAGIC = 0x8b1f;
  private static final int DEFLATE = 8;
  private static final int HEADER_CRC = 2;
  private static final int EXTRA = 4;
  private static final int NAME = 8;
  private static final int COMMENT = 16;

  /// The modification time, extra flags and operating system.
  private static final int IGNORED_BYTES = 6;

  private final InputStream source;
  private final boolean isRequest;
  private final Inflater inflater = new Inflater(true);
  private final CRC32 crc = new CRC32();
  private final CRC32 headerCrc = new CRC32();

  /// The compressed bytes that have been read but not consumed. The inflater advances its position.
  private final ByteBuffer input;

  private long members;
  private boolean isInMember;
  private boolean ended;

  private GzipMembers(InputStream source, ByteBuffer input, boolean isRequest) {
    this.source = source;
    this.input = input;
    this.isRequest = isRequest;
  }

  /// Reads a file with any number of members, after which only zero bytes may follow.
  public static GzipMembers ofFile(InputStream file) {
    return new GzipMembers(file, ByteBuffer.allocate(BUFFER_BYTES).limit(0), false);
  }

  /// Reads a request body with a limited number of members. Other data after them is ignored,
  /// because a body that is cut short is invalid JSON.
  public static GzipMembers ofRequest(byte[] body) {
    return new GzipMembers(InputStream.nullInputStream(), ByteBuffer.wrap(body), true);
  }

  @Override
  public int read(byte[] into, int offset, int count) throws IOException {
    Objects.checkFromIndexSize(offset, count, into.length);
    while (count > 0 && !ended) {
      if (!isInMember) {
        isInMember = begin();
        ended = !isInMember;
      } else if (inflater.finished()) {
        require(next32() == crc.getValue());
        require(next32() == (inflater.getBytesWritten() & 0xffffffffL));
        isInMember = false;
      } else {
        int inflated = inflate(into, offset, count);
        if (inflated > 0) {
          crc.update(into, offset, inflated);
          return inflated;
        }
      }
    }
    return ended ? -1 : 0;
  }

  private int inflate(byte[] into, int offset, int count) throws IOException {
    // At least the trailer must follow.
    requireInput();
    try {
      inflater.setInput(input);
      return inflater.inflate(into, offset, count);
    } catch (DataFormatException e) {
      throw new ZipException("corrupt gzip member: " + e.getMessage());
    }
  }

  /// Reads the header of the next member. Returns false if there is none.
  private boolean begin() throws IOException {
    headerCrc.reset();
    int magic = (hasInput() ? next() : 0) | (hasInput() ? next() : 0) << 8;
    if (magic != MAGIC) {
      if (members > 0 && (isRequest || (magic == 0 && skipPadding()))) {
        return false;
      }
      throw new ZipException("gzip member " + (members + 1) + " has an invalid header");
    }
    if (++members > REQUEST_MEMBERS_MAX && isRequest) {
      throw new ZipException("more than " + REQUEST_MEMBERS_MAX + " members");
    }
    if (next() != DEFLATE) {
      throw new ZipException("unknown compression method");
    }
    skipFields(next());
    crc.reset();
    inflater.reset();
    return true;
  }

  private void skipFields(int flags) throws IOException {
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
      require((headerCrc.getValue() & 0xffff) == next16());
    }
  }

  /// Returns whether the rest of the file consists of zero bytes.
  private boolean skipPadding() throws IOException {
    while (hasInput()) {
      if (input.get() != 0) {
        return false;
      }
    }
    return true;
  }

  private static void require(boolean matches) throws IOException {
    if (!matches) {
      throw new ZipException("gzip checksum mismatch");
    }
  }

  // The buffer always wraps a whole array.
  @SuppressWarnings("ByteBufferBackingArray")
  private boolean hasInput() throws IOException {
    if (!input.hasRemaining()) {
      int count = source.read(input.array());
      input.clear().limit(Math.max(0, count));
    }
    return input.hasRemaining();
  }

  private void requireInput() throws IOException {
    if (!hasInput()) {
      throw new EOFException("truncated gzip member");
    }
  }

  private int next() throws IOException {
    requireInput();
    int value = Byte.toUnsignedInt(input.get());
    headerCrc.update(value);
    return value;
  }

  private int next16() throws IOException {
    return next() | next() << 8;
  }

  private long next32() throws IOException {
    return next16() | (long) next16() << 16;
  }

  private void skip(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  private void skipString() throws IOException {
    while (next() != 0) {
      // Skip to the terminating zero byte.
    }
  }

  @Override
  public void close() throws IOException {
    inflater.end();
    source.close();
  }
}
