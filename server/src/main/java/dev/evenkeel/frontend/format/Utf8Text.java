package dev.evenkeel.frontend.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.text.BinaryFormats;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.CodingErrorAction;

/// Reads objects as UTF-8, with or without a byte order mark.
final class Utf8Text {
  /// Stands for invalid UTF-8. Valid text never contains an unpaired surrogate.
  private static final char INVALID = Character.MIN_LOW_SURROGATE;

  private static final String NOT_UTF_8 = "the text is not valid UTF-8; save the file as UTF-8";

  private Utf8Text() {}

  /// Marks invalid UTF-8 for [#requireValid], so that only the affected records are rejected.
  ///
  /// @throws ItemFormats.MalformedException if the object is not text
  static Reader reader(InputStream object) throws IOException {
    byte[] start = object.readNBytes(BinaryFormats.PREFIX_BYTES);
    boolean isWide = false;
    // The zero bytes of UTF-16 are valid UTF-8, and would make every record an error of its own.
    for (int at = 0; at < Math.min(start.length, Integer.BYTES); at++) {
      isWide |= start[at] == 0;
    }
    try {
      BinaryFormats.reject(start);
    } catch (SyntaxException e) {
      throw new ItemFormats.MalformedException(e.reason());
    }
    if (isWide) {
      throw new ItemFormats.MalformedException(NOT_UTF_8);
    }
    return StrictText.reader(
        new SequenceInputStream(new ByteArrayInputStream(start), object),
        UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(INVALID)));
  }

  static void requireValid(String text) {
    if (text.indexOf(INVALID) >= 0 && !UTF_8.newEncoder().canEncode(text)) {
      throw ApiException.validation(NOT_UTF_8);
    }
  }
}
