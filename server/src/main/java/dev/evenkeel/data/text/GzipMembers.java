package dev.evenkeel.data.text;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/// Decompresses a gzip file, which is a sequence of possibly empty members (RFC 1952, section 2.2).
///
/// The JDK's stream treats a damaged header after the first member as the end of the file, and so
/// drops the rest without an error. It therefore only checks each header, and all damage is a
/// `ZipException` or an `EOFException`.
public final class GzipMembers extends BulkInputStream {
  /// Most requests have one member. Tools that compress 64 KB blocks separately produce a few
  /// hundred for a large body.
  private static final int REQUEST_MEMBERS_MAX = 1_000;

  private static final int BUFFER_BYTES = 64 << 10;

  private static final byte MEMBER_START = 0x1f;

  private final InputStream source;
  private final boolean isRequest;
  private final Inflater inflater = new Inflater(true);
  private final CRC32 crc = new CRC32();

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
    boolean isAtMember = hasInput() && input.get(input.position()) == MEMBER_START;
    if (!isAtMember && members > 0 && (isRequest || skipPadding())) {
      return false;
    }
    if (!isAtMember) {
      throw new ZipException("gzip member " + (members + 1) + " has an invalid header");
    }
    if (++members > REQUEST_MEMBERS_MAX && isRequest) {
      throw new ZipException("more than " + REQUEST_MEMBERS_MAX + " members");
    }
    // The constructor reads and checks the header.
    new GZIPInputStream(new Header(), 1).close();
    crc.reset();
    inflater.reset();
    return true;
  }

  /// Supplies one byte at a time, so that its reader cannot take any of the compressed data.
  private final class Header extends BulkInputStream {
    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      requireInput();
      into[offset] = input.get();
      return 1;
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

  private long next32() throws IOException {
    long value = 0;
    for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
      requireInput();
      value |= Byte.toUnsignedLong(input.get()) << shift;
    }
    return value;
  }

  @Override
  public void close() throws IOException {
    inflater.end();
    source.close();
  }
}
