package dev.evenkeel.transfer;

import dev.evenkeel.client.TextFault;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The items of a file, one after the other.
interface ItemSource extends Closeable {
  /// The next one; null at the end.
  ///
  /// @throws TextFault when nothing behind it can be read either
  @Nullable Entry next() throws IOException, TextFault;

  /// How the file was read, for the person who wrote it.
  String note();

  /// Describes the input that was changed or left out. Complete after the last entry.
  List<String> warnings();

  /// The ending of a file in which refused entries are kept so that they can be read again: as
  /// JSON, an item a line, unless the source has another form.
  default String ending() {
    return "jsonl";
  }

  /// What such a file begins with.
  default String head() {
    return "";
  }

  /// An entry as it stood in this file, and why it was refused.
  default String refused(Entry entry, String reason) {
    String record = String.join("", entry.source());
    return "# line " + entry.line() + ": " + oneLine(reason) + "\n" + oneLine(record) + "\n";
  }

  private static String oneLine(String text) {
    return text.replace('\r', ' ').replace('\n', ' ');
  }
}
