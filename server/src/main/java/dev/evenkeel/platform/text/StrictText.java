package dev.evenkeel.platform.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/// Decodes text in a known encoding, and rejects invalid bytes.
public final class StrictText {
  private static final int BUFFER_SIZE = 64 * 1024;

  private StrictText() {}

  /// Decodes UTF-8, and skips a byte order mark.
  ///
  /// @param source names the text in the error, which never quotes it
  /// @throws InvalidException if the bytes are not UTF-8
  public static String decode(String source, byte[] bytes) throws IOException {
    long line = invalidLine(new ByteArrayInputStream(bytes), UTF_8);
    if (line > 0) {
      throw new InvalidException(
          source + ", line " + line + ": invalid UTF-8; convert it to UTF-8");
    }
    return reader(new ByteArrayInputStream(bytes), UTF_8.newDecoder()).readAllAsString();
  }

  /// Returns a reader that skips a byte order mark.
  public static Reader reader(InputStream bytes, CharsetDecoder decoder) throws IOException {
    PushbackReader text = new PushbackReader(new InputStreamReader(bytes, decoder));
    int first = text.read();
    if (first >= 0 && first != '\uFEFF') {
      text.unread(first);
    }
    return text;
  }

  /// Returns the first line with bytes that are invalid in the encoding, or 0. A reader's exception
  /// has no position.
  public static long invalidLine(InputStream file, Charset encoding) throws IOException {
    CharsetDecoder decoder = encoding.newDecoder();
    ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    char[] chars = new char[BUFFER_SIZE];
    long line = 1;
    long position = 0;
    char previous = 0;
    for (int read = 0; read >= 0; bytes.compact()) {
      read = file.read(bytes.array(), bytes.position(), bytes.remaining());
      bytes.position(bytes.position() + Math.max(0, read)).flip();
      CoderResult result;
      do {
        CharBuffer decoded = CharBuffer.wrap(chars);
        result = decoder.decode(bytes, decoded, read < 0);
        for (int at = 0; at < decoded.position(); previous = chars[at++]) {
          // The zero bytes of wider encodings are valid UTF-8, but no text starts with them.
          if (chars[at] == 0 && position + at < 2) {
            return 1;
          }
          line += chars[at] == '\r' || (chars[at] == '\n' && previous != '\r') ? 1 : 0;
        }
        position += decoded.position();
        if (result.isError()) {
          return line;
        }
      } while (result.isOverflow());
    }
    return 0;
  }

  /// The message names the source, the line and the remedy.
  public static final class InvalidException extends IOException {
    private static final long serialVersionUID = 1L;

    private InvalidException(String message) {
      super(message);
    }
  }
}
