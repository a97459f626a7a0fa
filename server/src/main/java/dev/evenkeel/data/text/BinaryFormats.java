package dev.evenkeel.data.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Map;

/// Recognises common files that are not text, so that the error can say what to do with them.
public final class BinaryFormats {
  public static final int PREFIX_BYTES = 4096;

  private static final String ZIP = "PK\3\4";
  private static final String EXCEL = "this is an Excel workbook; save it as CSV";
  private static final String DECOMPRESS = "; decompress it first";

  /// Error messages by magic number.
  private static final Map<String, String> MESSAGES =
      Map.ofEntries(
          Map.entry(ZIP, "this is a ZIP archive; extract it first"),
          Map.entry("\u00D0\u00CF\u0011\u00E0", EXCEL),
          Map.entry("PAR1\u0015", "this is a Parquet file; convert it to CSV or JSON"),
          Map.entry("SQLite format 3\0", "this is an SQLite database; export its table as CSV"),
          Map.entry(
              "\u00E0\1\0\u00EA",
              "this is binary Ion; load it with ImportTable and the format ION"),
          Map.entry("%PDF-", "this is a PDF file; import reads CSV and JSON"),
          Map.entry("\u001F\u008B", "this file is compressed twice" + DECOMPRESS),
          Map.entry("(\u00B5/\u00FD", "this file is compressed with Zstandard" + DECOMPRESS),
          Map.entry("\u00FD7zXZ\0", "this file is compressed with xz" + DECOMPRESS),
          Map.entry("BZh91AY&SY", "this file is compressed with bzip2" + DECOMPRESS));

  private BinaryFormats() {}

  /// @param prefix the first [#PREFIX_BYTES] bytes of a file
  public static void reject(byte[] prefix) throws SyntaxException {
    String start = new String(prefix, ISO_8859_1);
    if (start.startsWith(ZIP) && (start.contains("xl/") || start.contains("[Content_Types]"))) {
      throw new SyntaxException(EXCEL);
    }
    if (start.startsWith(ZIP) && start.contains("opendocument.spreadsheet")) {
      throw new SyntaxException("this is an OpenDocument spreadsheet; save it as CSV");
    }
    if (start.startsWith("ustar", 257) && start.indexOf('\0') >= 0) {
      throw new SyntaxException("this is a tar archive; extract it first");
    }
    for (Map.Entry<String, String> format : MESSAGES.entrySet()) {
      if (start.startsWith(format.getKey())) {
        throw new SyntaxException(format.getValue());
      }
    }
  }
}
