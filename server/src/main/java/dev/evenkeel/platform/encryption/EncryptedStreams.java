package dev.evenkeel.platform.encryption;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Encrypts a file of any size as numbered segments. All but the last are full, which reveals a
/// truncation.
public final class EncryptedStreams {
  private static final int SEGMENT_BYTES = 1 << 20;

  private EncryptedStreams() {}

  /// The caller must close the result, which closes the file.
  public static OutputStream writing(OutputStream file, String name, EncryptionKey key) {
    return new OutputStream() {
      private final ByteBuffer segment = ByteBuffer.allocate(SEGMENT_BYTES);
      private int number;

      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
          int count = Math.min(length - done, segment.remaining());
          segment.put(bytes, offset + done, count);
          done += count;
          if (!segment.hasRemaining()) {
            finishSegment();
          }
        }
      }

      private void finishSegment() throws IOException {
        file.write(
            key.encrypt(
                segmentName(name, ++number), Arrays.copyOf(segment.array(), segment.position())));
        segment.clear();
      }

      @Override
      public void close() throws IOException {
        try (file) {
          finishSegment();
        }
      }
    };
  }

  /// Also reads a file that is not encrypted. The caller closes the file.
  public static InputStream reading(InputStream file, String name, EncryptionKeys keys)
      throws IOException {
    PushbackInputStream in = new PushbackInputStream(file, EncryptionKey.HEADER_BYTES);
    byte[] start = in.readNBytes(EncryptionKey.HEADER_BYTES);
    in.unread(start);
    @Nullable String id = EncryptionKey.idIn(name, start);
    if (id == null) {
      return in;
    }
    EncryptionKey key = keys.require(id, name);
    return new InputStream() {
      private ByteArrayInputStream segment = new ByteArrayInputStream(new byte[0]);
      private boolean isLast;
      private int number;

      @Override
      public int read() throws IOException {
        return current().read();
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        return current().read(into, offset, length);
      }

      private ByteArrayInputStream current() throws IOException {
        if (segment.available() == 0 && !isLast) {
          segment =
              new ByteArrayInputStream(
                  key.decrypt(
                      segmentName(name, ++number),
                      in.readNBytes(
                          EncryptionKey.HEADER_BYTES + SEGMENT_BYTES + EncryptionKey.TAG_BYTES)));
          isLast = segment.available() < SEGMENT_BYTES;
        }
        return segment;
      }
    };
  }

  private static String segmentName(String name, int number) {
    return "part " + number + " of " + name;
  }
}
