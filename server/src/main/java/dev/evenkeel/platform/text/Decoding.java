package dev.evenkeel.platform.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/// The result of decoding a whole file strictly.
///
/// @param invalidLine the first line with bytes that are invalid in the encoding, or 0
/// @param nonAsciiLine the first line with a valid character outside ASCII, or 0
public record Decoding(long invalidLine, long nonAsciiLine) {
  private static final int BUFFER_SIZE = 64 * 1024;

  public static Decoding of(InputStream file, Charset encoding) throws IOException {
    CharsetDecoder decoder = encoding.newDecoder();
    ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    char[] chars = new char[BUFFER_SIZE];
    long line = 1;
    long invalid = 0;
    long nonAscii = 0;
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
          nonAscii = nonAscii == 0 && chars[at] > Byte.MAX_VALUE ? line : nonAscii;
        }
        if (result.isError()) {
          invalid = invalid == 0 ? line : invalid;
          bytes.position(bytes.position() + result.length());
        }
      } while (!result.isUnderflow());
    }
    return new Decoding(invalid, nonAscii);
  }
}
