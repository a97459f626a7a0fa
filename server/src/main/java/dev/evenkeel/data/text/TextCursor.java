package dev.evenkeel.data.text;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;

/// Reads text one character at a time and tracks the position. LF, CR and CRLF each end a line.
public final class TextCursor implements Closeable {
  public static final int END = -1;

  private final Reader text;
  private final char[] buffer = new char[64 * 1024];
  private int at;
  private int length;
  private long bufferOffset;
  private long line = 1;
  private int previous;

  public TextCursor(Reader text) {
    this.text = text;
  }

  /// Returns the next character without consuming it, or [#END].
  public int peek() throws IOException {
    if (at == length) {
      bufferOffset += length;
      length = Math.max(0, text.read(buffer));
      at = 0;
    }
    return length == 0 ? END : buffer[at];
  }

  /// Consumes and returns the next character, or [#END].
  public int take() throws IOException {
    int next = peek();
    if (next != END) {
      at++;
      line += next == '\r' || (next == '\n' && previous != '\r') ? 1 : 0;
      previous = next;
    }
    return next;
  }

  /// Consumes the next character if it is `expected`.
  public boolean takeIf(char expected) throws IOException {
    return peek() == expected && take() != END;
  }

  public boolean isAtLineEnd() throws IOException {
    int next = peek();
    return next == END || next == '\n' || next == '\r';
  }

  /// Returns the line number of the next character, counted from 1.
  public long line() {
    return line;
  }

  /// Returns the number of characters consumed.
  public long offset() {
    return bufferOffset + at;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
