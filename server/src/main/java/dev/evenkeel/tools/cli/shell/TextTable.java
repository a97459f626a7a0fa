package dev.evenkeel.tools.cli.shell;

import java.util.ArrayList;
import java.util.List;

/// Formats rows as a plain-text table with aligned columns.
public final class TextTable {
  private static final int CELL_CHARS_MAX = 40;

  private final int cellCharsMax;
  private final List<List<String>> rows = new ArrayList<>();

  public TextTable() {
    this(CELL_CHARS_MAX);
  }

  /// @param cellCharsMax the length beyond which cells are truncated
  public TextTable(int cellCharsMax) {
    this.cellCharsMax = cellCharsMax;
  }

  public void add(List<String> cells) {
    rows.add(cells.stream().map(this::sanitize).toList());
  }

  /// Returns the lines, with each column as wide as its widest cell.
  public List<String> lines() {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int column = 0; column < row.size(); column++) {
        widths[column] = Math.max(widths[column], length(row.get(column)));
      }
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String cell = row.get(column);
        line.append(cell).repeat(' ', widths[column] - length(cell) + 2);
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  private static int length(String cell) {
    return cell.codePointCount(0, cell.length());
  }

  /// Truncates a cell and replaces control characters, including line breaks and terminal escapes.
  private String sanitize(String cell) {
    StringBuilder sanitized = new StringBuilder();
    cell.codePoints()
        .limit(cellCharsMax)
        .map(point -> Character.isISOControl(point) ? '·' : point)
        .forEach(sanitized::appendCodePoint);
    return length(cell) > cellCharsMax ? sanitized + "…" : sanitized.toString();
  }
}
