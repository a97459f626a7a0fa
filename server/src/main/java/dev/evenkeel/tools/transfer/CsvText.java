package dev.evenkeel.tools.transfer;

import java.util.List;

/// Formats CSV rows that spreadsheets can read.
final class CsvText {
  private CsvText() {}

  /// Formats one row, including its line terminator.
  static String row(List<String> cells, char delimiter) {
    StringBuilder row = new StringBuilder();
    for (int at = 0; at < cells.size(); at++) {
      append(row.append(at == 0 ? "" : delimiter), cells.get(at));
    }
    return row.append("\r\n").toString();
  }

  private static void append(StringBuilder row, String cell) {
    // An import reads a file that starts with a bracket, even after a comment, as JSON.
    boolean isQuoted =
        !cell.isEmpty()
            && ((row.isEmpty() && ("[{#".indexOf(cell.charAt(0)) >= 0 || cell.startsWith("/*")))
                || cell.chars().anyMatch(character -> isSpecial(character))
                || Character.isWhitespace(cell.charAt(0))
                || Character.isWhitespace(cell.charAt(cell.length() - 1)));
    if (isQuoted) {
      row.append('"').append(cell.replace("\"", "\"\"")).append('"');
    } else {
      row.append(cell);
    }
  }

  private static boolean isSpecial(int character) {
    return CsvHeader.DELIMITERS.indexOf(character) >= 0
        || character == '"'
        || character == '\r'
        || character == '\n';
  }
}
