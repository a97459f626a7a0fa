package dev.evenkeel.data.text;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Parses CSV as spreadsheets write it: cells that contain delimiters, line breaks or quotes are
/// quoted. Lines may end in LF, CR or CRLF.
public final class CsvReader implements Closeable {
  /// The memory that a cell needs besides its text, in characters.
  private static final int CELL_OVERHEAD = 16;

  private final TextCursor text;
  private final char delimiter;
  private final boolean isSpaced;
  private final StringBuilder cell = new StringBuilder();

  /// The size of the current row. Characters beyond the limit are counted but not kept.
  private long rowChars;

  private String problem = "";
  private long rowLine = 1;
  private long lastLine;
  private boolean isTerminated;

  /// @param line the line on which the row starts, counted from 1
  /// @param cells empty if the row is too large
  /// @param problem why the row must be rejected; empty for a valid row
  public record Row(long line, List<String> cells, String problem) {
    /// Returns the cell in a column, or an empty string if the row is too short.
    public String cell(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }

    private boolean isBlank() {
      for (String cell : cells) {
        if (!cell.isBlank()) {
          return false;
        }
      }
      return true;
    }
  }

  /// @param isSpaced whether a space after a delimiter is part of the delimiter
  public CsvReader(Reader text, char delimiter, boolean isSpaced) {
    this.text = new TextCursor(text);
    this.isSpaced = isSpaced;
    this.delimiter = delimiter;
  }

  /// Returns the next non-blank row, or null at the end of the file.
  public @Nullable Row next() throws IOException, SyntaxException {
    while (text.peek() != TextCursor.END) {
      Row row = row();
      if (!row.problem().isEmpty() || !row.isBlank()) {
        return row;
      }
    }
    return null;
  }

  /// Returns the line on which the latest row starts, even if it could not be read.
  public long line() {
    return rowLine;
  }

  /// Whether the latest row ends with a line break. The last row of a truncated file does not.
  public boolean isTerminated() {
    return isTerminated;
  }

  /// Returns the start of an error message, if the latest row spans lines. A stray quote joins the
  /// following lines to a row.
  public String extent() {
    return lastLine == rowLine ? "" : "the row continues to line " + lastLine + ": ";
  }

  private Row row() throws IOException, SyntaxException {
    rowLine = text.line();
    rowChars = 0;
    problem = "";
    List<String> cells = new ArrayList<>();
    boolean isTooLarge = false;
    int separator;
    do {
      readCell();
      rowChars += CELL_OVERHEAD;
      isTooLarge |= rowChars > SizeLimits.RECORD_CHARS_MAX || SizeLimits.isTooLarge(cell);
      if (!isTooLarge) {
        cells.add(cell.toString());
      }
      lastLine = text.line();
      separator = text.take();
      if (separator == '\r') {
        text.takeIf('\n');
      } else if (separator == delimiter && isSpaced) {
        text.takeIf(' ');
      }
    } while (separator == delimiter);
    isTerminated = separator != TextCursor.END;
    return isTooLarge
        ? new Row(rowLine, List.of(), SizeLimits.TOO_LARGE)
        : new Row(rowLine, cells, problem);
  }

  private void readCell() throws IOException, SyntaxException {
    cell.setLength(0);
    boolean isQuoted = text.takeIf('"');
    if (isQuoted) {
      readQuoted();
    }
    int quotedLength = cell.length();
    while (!text.isAtLineEnd() && text.peek() != delimiter) {
      append(text.take(), delimiter);
    }
    if (isQuoted && !cell.substring(quotedLength).isBlank()) {
      problem = "text follows a closing quote; write a quote inside a cell as \"\"";
      cell.insert(quotedLength, '"').insert(0, '"');
    }
  }

  private void readQuoted() throws IOException, SyntaxException {
    long line = text.line();
    for (int next = text.take(); next != '"' || text.takeIf('"'); next = text.take()) {
      if (next == TextCursor.END) {
        throw new SyntaxException("line " + line + ": unclosed quote in a cell");
      }
      append(next, '"');
    }
  }

  /// Adds a character to the cell, and the ordinary ones that follow it before `stop`.
  private void append(int character, char stop) {
    if (++rowChars <= SizeLimits.RECORD_CHARS_MAX) {
      int before = cell.append((char) character).length();
      text.takeUnescaped(stop, cell, (int) (SizeLimits.RECORD_CHARS_MAX - rowChars));
      rowChars += cell.length() - before;
    }
  }

  @Override
  public void close() throws IOException {
    text.close();
  }

  /// Whether every delimiter in the first lines is followed by a space, except before quotes.
  public static boolean isSpaced(String beginning, char delimiter) {
    String lines =
        beginning
            .lines()
            .limit(20)
            .map(line -> line.replaceAll("\"[^\"]*\"", "\""))
            .collect(Collectors.joining("\n"));
    String spaced = delimiter + " ";
    return lines.contains(spaced)
        && lines.replace(spaced, "").replace(delimiter + "\"", "").indexOf(delimiter) < 0;
  }
}
