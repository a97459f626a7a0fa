package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.text.BinaryFormats;
import dev.evenkeel.data.text.GzipMembers;
import dev.evenkeel.data.text.RecordReader;
import dev.evenkeel.data.text.RecordReader.Syntax;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.data.text.TextCursor;
import dev.evenkeel.platform.text.StrictText;
import dev.evenkeel.tools.client.TableShape;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A file of items in any supported format, optionally compressed with gzip.
final class ItemFile {
  private static final int BEGINNING_CHARS = 64 * 1024;
  private static final int BUFFER_BYTES = 256 * 1024;

  private static final Pattern JSON_LINE = Pattern.compile("(?m)^\\{\\s*+\"[^\"]++\"\\s*+:");

  private final Content content;
  private final boolean isCompressed;
  private final Charset encoding;
  private final String beginning;
  private final AtomicLong bytesRead;

  /// The bytes of the file, which are read several times.
  @FunctionalInterface
  interface Content {
    InputStream open() throws IOException;
  }

  /// @param bytesRead counts the raw bytes read from the file, before decompression
  ItemFile(Content content, ReadingOptions options, AtomicLong bytesRead)
      throws IOException, SyntaxException {
    this.content = content;
    this.bytesRead = bytesRead;
    this.isCompressed = isCompressed(content);
    try (InputStream file = bytes()) {
      BinaryFormats.reject(file.readNBytes(BinaryFormats.PREFIX_BYTES));
    }
    this.encoding = options.encoding();
    try (InputStream file = bytes()) {
      long invalidLine = StrictText.invalidLine(file, encoding);
      if (invalidLine > 0) {
        throw new SyntaxException(
            "line "
                + invalidLine
                + ": invalid "
                + encoding
                + "; save the file as UTF-8, or pass --encoding with its encoding, such as windows-1252 (Western Europe, Americas), windows-1250 (Central Europe) or UTF-16");
      }
    }
    char[] chars = new char[BEGINNING_CHARS];
    try (Reader text = reader()) {
      int length = 0;
      for (int read = 0; read >= 0 && length < chars.length; length += Math.max(0, read)) {
        read = text.read(chars, length, chars.length - length);
      }
      beginning = new String(chars, 0, length);
    }
  }

  /// Whether the content starts like a gzip file.
  static boolean isCompressed(Content content) throws IOException {
    try (InputStream file = content.open()) {
      byte[] magic = file.readNBytes(2);
      return magic.length == 2 && magic[0] == (byte) 0x1F && magic[1] == (byte) 0x8B;
    }
  }

  private InputStream bytes() throws IOException {
    return decompressed(new CountingInputStream(content.open(), bytesRead));
  }

  private InputStream decompressed(InputStream file) throws IOException {
    return isCompressed ? GzipMembers.ofFile(file) : new BufferedInputStream(file, BUFFER_BYTES);
  }

  /// Opens a reader at the start of the text.
  Reader reader() throws IOException {
    return StrictText.reader(bytes(), encoding.newDecoder());
  }

  /// Like [#reader], but does not count towards the progress.
  Reader uncountedReader() throws IOException {
    return StrictText.reader(decompressed(content.open()), encoding.newDecoder());
  }

  /// Returns the start of the text, which is used to detect the format.
  String beginning() {
    return beginning;
  }

  /// Opens the file's items, detecting the format from the content rather than the name.
  ItemSource items(TableShape table, ReadingOptions options) throws IOException, SyntaxException {
    CsvHeader header = startsWithJson() ? null : csvHeader(table, options);
    ItemSource items =
        header == null
            ? JsonItems.open(this, table, options)
            : CsvItems.open(this, header, table, options);
    // Reset the progress after the passes that checked the file.
    bytesRead.set(0);
    return items;
  }

  private boolean startsWithJson() throws IOException {
    try (TextCursor text = new TextCursor(reader())) {
      int first = new RecordReader(text, Syntax.JSON_FILE).peek();
      return first == '{' || first == '[';
    }
  }

  /// Returns null if the file is JSON whose first lines are invalid.
  private @Nullable CsvHeader csvHeader(TableShape table, ReadingOptions options)
      throws IOException, SyntaxException {
    if (beginning.isBlank()) {
      throw new SyntaxException("the file is empty");
    }
    boolean needsJson = options.format() == ReadingOptions.Format.DYNAMODB;
    CsvHeader header = needsJson ? null : CsvHeader.find(this, table);
    if (header == null && !JSON_LINE.matcher(beginning).find()) {
      throw needsJson
          ? new SyntaxException(
              "--format dynamodb: the file does not start with a JSON object or array")
          : CsvHeader.missing(this, table);
    }
    return header;
  }

  /// An input stream that counts the bytes read.
  private static final class CountingInputStream extends FilterInputStream {
    private final AtomicLong bytes;

    CountingInputStream(InputStream in, AtomicLong bytes) {
      super(in);
      this.bytes = bytes;
    }

    @Override
    public int read() throws IOException {
      int read = super.read();
      bytes.addAndGet(read < 0 ? 0 : 1);
      return read;
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
      int read = super.read(into, at, length);
      bytes.addAndGet(Math.max(0, read));
      return read;
    }
  }
}
