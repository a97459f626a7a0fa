package dev.evenkeel.tools.transfer;

import java.util.List;

/// Formats CSV rows that spreadsheets can read.
final class CsvText {
  private static final String SPECIAL = CsvHeader.DELIMITERS + "\"\r\n";

  private CsvText() {}

  /// Formats one row, including its line terminator.
  static String row(List<String> cells, char delimiter) {
    StringBuilder row = new StringBuilder();
    for (int at = 0; at < cells.size(); at++) {
      append(at == 0 ? row : row.append(delimiter), cells.get(at));
    }
    return row.append("\r\n").toString();
  }

  private static void append(StringBuilder row, String cell) {
    // An import reads a file that starts with a bracket, even after a comment, as JSON.
    boolean isQuoted =
        !cell.isEmpty()
            && ((row.isEmpty() && ("[{#".indexOf(cell.charAt(0)) >= 0 || cell.startsWith("/*")))
                || hasSpecial(cell)
                || Character.isWhitespace(cell.charAt(0))
                || Character.isWhitespace(cell.charAt(cell.length() - 1)));
    if (isQuoted) {
      row.append('"').append(cell.replace("\"", "\"\"")).append('"');
    } else {
      row.append(cell);
    }
  }

  private static boolean hasSpecial(String cell) {
    for (int at = 0; at < SPECIAL.length(); at++) {
      if (cell.indexOf(SPECIAL.charAt(at)) >= 0) {
        return true;
      }
    }
    return false;
  }
}
