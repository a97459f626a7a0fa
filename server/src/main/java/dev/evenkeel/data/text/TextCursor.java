package dev.evenkeel.data.text;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;

/// Reads text one character at a time and tracks the position. LF, CR and CRLF each end a line.
public final class TextCursor implements Closeable {
  public static final int END = -1;

  private static final int READ_CHARS = 64 * 1024;

  private final Reader text;
  private char[] buffer = new char[READ_CHARS];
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
    return at < length ? buffer[at] : peek(0);
  }

  private int peek(int ahead) throws IOException {
    while (at + ahead >= length) {
      length -= at;
      System.arraycopy(buffer, at, buffer, 0, length);
      bufferOffset += at;
      at = 0;
      int count = text.read(buffer, length, READ_CHARS - length);
      if (count < 0) {
        return END;
      }
      length += count;
    }
    return buffer[at + ahead];
  }

  /// Whether the next few characters are `expected`.
  boolean isAt(String expected) throws IOException {
    for (int ahead = 0; ahead < expected.length(); ahead++) {
      if (peek(ahead) != expected.charAt(ahead)) {
        return false;
      }
    }
    return true;
  }

  /// Moves back before the most recently consumed characters.
  ///
  /// @param firstLine the line on which `consumed` starts
  void unread(String consumed, long firstLine) {
    int missing = consumed.length() - at;
    if (missing > 0) {
      char[] larger = new char[Math.max(READ_CHARS, missing + length)];
      consumed.getChars(0, missing, larger, 0);
      System.arraycopy(buffer, 0, larger, missing, length);
      buffer = larger;
      bufferOffset -= missing;
      length += missing;
    }
    at = Math.max(0, -missing);
    line = firstLine;
    previous = 0;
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

  /// Moves up to `max` buffered characters into `to`. Stops before `stop`, a backslash or a line
  /// end.
  void takeUnescaped(int stop, StringBuilder to, int max) {
    int end = at;
    int limit = Math.min(length, at + max);
    while (end < limit && buffer[end] > '\r' && buffer[end] != stop && buffer[end] != '\\') {
      end++;
    }
    if (end > at) {
      to.append(buffer, at, end - at);
      at = end;
      previous = buffer[end - 1];
    }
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
