package dev.evenkeel.platform.text;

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

/// Decodes text of any size in a known encoding.
public final class StrictText {
  private static final int BUFFER_SIZE = 64 * 1024;

  private StrictText() {}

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
    char previous = 0;
    for (int read = 0; read >= 0; bytes.compact()) {
      read = file.read(bytes.array(), bytes.position(), bytes.remaining());
      bytes.position(bytes.position() + Math.max(0, read)).flip();
      CoderResult result;
      do {
        CharBuffer decoded = CharBuffer.wrap(chars);
        result = decoder.decode(bytes, decoded, read < 0);
        for (int at = 0; at < decoded.position(); previous = chars[at++]) {
          line += chars[at] == '\r' || (chars[at] == '\n' && previous != '\r') ? 1 : 0;
        }
        if (result.isError()) {
          return line;
        }
      } while (result.isOverflow());
    }
    return 0;
  }
}
