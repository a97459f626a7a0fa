package dev.evenkeel.frontend.format;

import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.frontend.api.wire.UnicodeText;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/// Splits JSON or Ion text into records, so that a malformed one affects no other. A record is a
/// line, together with any following lines that are indented or start with a closing bracket.
final class RecordSplitter {
  private static final int BUFFER_BYTES = 64 << 10;

  private final InputStream text;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private final ByteArrayOutputStream record = new ByteArrayOutputStream();
  private int at;
  private int length;
  private long line = 1;

  /// Parses one record.
  interface Parser {
    /// Returns the record's items; usually one.
    ///
    /// @throws ApiException if the record is malformed
    List<BinaryItem> parse(byte[] record);
  }

  RecordSplitter(InputStream text) {
    this.text = text;
  }

  void read(Parser parser, ItemFormats.Sink sink) throws IOException {
    long start = line;
    try {
      while (peek() >= 0) {
        start = line;
        record.reset();
        do {
          takeLine();
        } while (continuesRecord());
        parse(parser, start, sink);
      }
    } catch (ItemFormats.MalformedException e) {
      sink.reject(start, String.valueOf(e.getMessage()));
    }
  }

  private void parse(Parser parser, long start, ItemFormats.Sink sink) throws IOException {
    byte[] bytes = record.toByteArray();
    List<BinaryItem> items;
    try {
      if (bytes.length > Limits.ITEM_BYTES_MAX
          && SizeLimits.isTooLarge(new String(bytes, StandardCharsets.ISO_8859_1))) {
        throw ApiException.validation(SizeLimits.TOO_LARGE);
      }
      items = parser.parse(bytes);
    } catch (ApiException e) {
      sink.reject(
          start,
          UnicodeText.isWellFormed(bytes)
              ? Objects.requireNonNullElse(e.getMessage(), "the text is malformed")
              : Utf8Text.INVALID);
      return;
    }
    for (BinaryItem item : items) {
      sink.accept(start, item);
    }
  }

  private boolean continuesRecord() throws IOException {
    int next = peek();
    return next == ' ' || next == '\t' || next == '}' || next == ']';
  }

  /// Appends a line to the record, but stops keeping its bytes once the record is too large. LF, CR
  /// and CRLF each end a line.
  private void takeLine() throws IOException {
    int last = 0;
    while (last != '\n' && last != '\r' && peek() >= 0) {
      int end = at;
      while (end < length - 1 && buffer[end] != '\n' && buffer[end] != '\r') {
        end++;
      }
      last = buffer[end];
      if (record.size() <= SizeLimits.RECORD_CHARS_MAX) {
        record.write(buffer, at, end + 1 - at);
      }
      at = end + 1;
    }
    if (last == '\r' && peek() == '\n') {
      at++;
    }
    line++;
  }

  private int peek() throws IOException {
    if (at == length) {
      length = Math.max(0, text.read(buffer));
      at = 0;
    }
    return length == 0 ? -1 : Byte.toUnsignedInt(buffer[at]);
  }
}
