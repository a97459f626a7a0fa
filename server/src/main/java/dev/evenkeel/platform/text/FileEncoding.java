package dev.evenkeel.platform.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/// The encoding of a text file of any size, detected by the same rules as [DecodedText].
///
/// @param bomBytes the length of the byte order mark
/// @param isGuess whether the encoding was guessed, in which case non-ASCII characters may be wrong
public record FileEncoding(Charset encoding, int bomBytes, boolean isGuess) {
  private static final int BEGINNING_BYTES = 64 * 1024;

  /// Detects a file's encoding, reading to the end only if necessary.
  public static FileEncoding of(InputStream file) throws IOException {
    byte[] beginning = file.readNBytes(BEGINNING_BYTES);
    DecodedText.ByteOrderMark mark = DecodedText.mark(beginning);
    if (!mark.bytes().isEmpty() || !mark.encoding().equals(StandardCharsets.UTF_8)) {
      return new FileEncoding(mark.encoding(), mark.bytes().length(), false);
    }
    return isUtf8(beginning, file)
        ? new FileEncoding(StandardCharsets.UTF_8, 0, false)
        : new FileEncoding(DecodedText.WINDOWS_1252, 0, true);
  }

  private static boolean isUtf8(byte[] beginning, InputStream rest) throws IOException {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    CharBuffer chars = CharBuffer.allocate(BEGINNING_BYTES);
    byte[] buffer = new byte[2 * BEGINNING_BYTES];
    ByteBuffer bytes = ByteBuffer.wrap(buffer);
    bytes.put(beginning);
    for (int read = beginning.length; read >= 0; ) {
      bytes.flip();
      if (isAscii(buffer, bytes.limit())) {
        bytes.position(bytes.limit());
      }
      while (decoder.decode(bytes, chars.clear(), false).isOverflow()) {
        // Discard the output; only validity matters.
      }
      if (bytes.remaining() >= Integer.BYTES) {
        return false;
      }
      bytes.compact();
      read = rest.read(buffer, bytes.position(), BEGINNING_BYTES);
      bytes.position(bytes.position() + Math.max(0, read));
    }
    return !decoder.decode(bytes.flip(), chars.clear(), true).isError();
  }

  /// Whether all bytes are ASCII. This is the common case, and checking is much faster than
  /// decoding.
  private static boolean isAscii(byte[] bytes, int length) {
    int signBits = 0;
    for (int at = 0; at < length; at++) {
      signBits |= bytes[at];
    }
    return signBits >= 0;
  }

  /// Returns a reader that skips the byte order mark. The stream must be at the start of the file.
  public Reader reader(InputStream file) throws IOException {
    file.skipNBytes(bomBytes);
    return new InputStreamReader(file, encoding);
  }
}
