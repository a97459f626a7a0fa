package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.text.BinaryFormats;
import dev.evenkeel.data.text.BulkInputStream;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.FileEncoding;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;

/// Converts text with a byte order mark, or in UTF-16, to plain UTF-8.
final class Utf8Text extends BulkInputStream {
  static final String INVALID = "the text is not valid UTF-8; save the file as UTF-8";
  private static final int BUFFER_CHARS = 8_192;
  private static final byte[] BINARY_ION = {(byte) 0xe0, 1, 0, (byte) 0xea};

  private final Reader text;
  private final Charset encoding;
  private final char[] chars = new char[BUFFER_CHARS];
  private ByteBuffer converted = ByteBuffer.allocate(0);

  private Utf8Text(InputStream bytes, Charset encoding) {
    this.text = new InputStreamReader(bytes, encoding.newDecoder());
    this.encoding = encoding;
  }

  /// Passes invalid UTF-8 through, so that only the affected lines are rejected.
  ///
  /// @throws ItemFormats.MalformedException if the object is not text
  static InputStream of(InputStream object) throws IOException {
    byte[] start = object.readNBytes(BinaryFormats.PREFIX_BYTES);
    if (Arrays.equals(Arrays.copyOf(start, BINARY_ION.length), BINARY_ION)) {
      throw new ItemFormats.MalformedException("this is binary Ion; convert it to Ion text");
    }
    try {
      BinaryFormats.reject(start);
    } catch (SyntaxException e) {
      throw new ItemFormats.MalformedException(e.reason());
    }
    FileEncoding found = FileEncoding.of(new ByteArrayInputStream(start));
    InputStream bytes =
        new SequenceInputStream(
            new ByteArrayInputStream(start, found.bomBytes(), start.length), object);
    return found.isGuess() || found.encoding().equals(UTF_8)
        ? bytes
        : new Utf8Text(bytes, found.encoding());
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    try {
      if (!converted.hasRemaining()) {
        int count = text.read(chars);
        if (count < 0) {
          return -1;
        }
        converted = UTF_8.newEncoder().encode(CharBuffer.wrap(chars, 0, count));
      }
    } catch (CharacterCodingException _) {
      throw new ItemFormats.MalformedException(
          "the text is not valid " + encoding + "; save the file as UTF-8");
    }
    int count = Math.min(length, converted.remaining());
    converted.get(into, offset, count);
    return count;
  }
}
