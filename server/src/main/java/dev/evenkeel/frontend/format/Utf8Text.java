package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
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
import java.nio.charset.CodingErrorAction;

/// Converts text with a byte order mark, or in UTF-16, to plain UTF-8.
final class Utf8Text extends BulkInputStream {
  /// Stands for invalid UTF-8. Valid text never contains an unpaired surrogate.
  private static final char INVALID = Character.MIN_LOW_SURROGATE;

  private static final int BUFFER_CHARS = 8_192;

  private final Reader text;
  private final Charset encoding;
  private final char[] chars = new char[BUFFER_CHARS];
  private ByteBuffer converted = ByteBuffer.allocate(0);

  private Utf8Text(InputStream bytes, Charset encoding) {
    this.text = new InputStreamReader(bytes, encoding.newDecoder());
    this.encoding = encoding;
  }

  /// Marks invalid UTF-8 for [#requireValid], so that only the affected records are rejected.
  ///
  /// @throws ItemFormats.MalformedException if the object is not text
  static Reader reader(InputStream object) throws IOException {
    byte[] start = object.readNBytes(BinaryFormats.PREFIX_BYTES);
    try {
      BinaryFormats.reject(start);
    } catch (SyntaxException e) {
      throw new ItemFormats.MalformedException(e.reason());
    }
    FileEncoding found = FileEncoding.of(new ByteArrayInputStream(start));
    InputStream bytes =
        new SequenceInputStream(
            new ByteArrayInputStream(start, found.bomBytes(), start.length), object);
    return new InputStreamReader(
        found.isGuess() || found.encoding().equals(UTF_8)
            ? bytes
            : new Utf8Text(bytes, found.encoding()),
        UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(INVALID)));
  }

  static void requireValid(String text) {
    if (text.indexOf(INVALID) >= 0 && !UTF_8.newEncoder().canEncode(text)) {
      throw ApiException.validation("the text is not valid UTF-8; save the file as UTF-8");
    }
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
