package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.text.SyntaxException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads the items of a file sequentially.
interface ItemSource extends Closeable {
  /// Returns the next entry, or null at the end of the file.
  ///
  /// @throws SyntaxException if the rest of the file cannot be parsed
  @Nullable Entry next() throws IOException, SyntaxException;

  /// Describes the detected format for the user.
  String note();

  /// Explains the detected types that may be a surprise. They are a part of [#note] too.
  default List<String> hints() {
    return List.of();
  }

  /// Returns the type of each named column, as `--types` spells it. Only CSV has columns.
  default Map<String, String> columnTypes() {
    return Map.of();
  }

  /// Describes the input that was not stored letter for letter.
  default List<String> warnings() {
    return List.of();
  }

  /// Returns the extension of the reject file, which can itself be imported. The default format is
  /// JSON Lines.
  default String rejectFileExtension() {
    return "jsonl";
  }

  /// Returns the header of the reject file.
  default String rejectFileHeader() {
    return "";
  }

  /// Formats an entry's original text and the reason for its rejection, for the reject file.
  default String formatRejected(Entry entry, String reason) {
    String record = String.join("", entry.source());
    return "# line " + entry.line() + ": " + oneLine(reason) + "\n" + oneLine(record) + "\n";
  }

  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}
