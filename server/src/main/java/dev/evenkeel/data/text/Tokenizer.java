package dev.evenkeel.data.text;

import dev.evenkeel.data.text.RecordReader.Syntax;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Finds the ends of JSON or Ion tokens without validating them, and keeps the text of the current
/// record up to [SizeLimits#RECORD_CHARS_MAX].
final class Tokenizer {
  private static final String LONG_QUOTE = "'''";
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final int PREFIX_CHARS_MAX = 32;

  private final TextCursor text;
  private final Syntax syntax;
  private final boolean isIon;
  private final StringBuilder kept = new StringBuilder();
  private boolean isAtLineStart = true;
  private long indentation;
  private long rereadChars;

  /// Between the `{{` and `}}` of Ion, slashes are Base64 and start no comment.
  private boolean isInBlob;

  /// The line of a comment that extends to the end of the text, or 0.
  private long unclosedCommentLine;

  enum Token {
    OPEN,
    CLOSE,
    COMMA,
    COLON,
    /// The `::` after an Ion annotation.
    ANNOTATION,
    SCALAR,
    UNCLOSED_STRING
  }

  Tokenizer(TextCursor text, Syntax syntax) {
    this.text = text;
    this.syntax = syntax;
    this.isIon = syntax == Syntax.ION;
  }

  void startRecord() {
    kept.setLength(0);
    isInBlob = false;
  }

  int keptLength() {
    return kept.length();
  }

  String kept(int length) {
    return kept.substring(0, length);
  }

  /// Whether no token precedes the cursor on its line.
  boolean isAtLineStart() {
    return isAtLineStart;
  }

  long indentation() {
    return indentation;
  }

  long unclosedCommentLine() {
    return unclosedCommentLine;
  }

  /// Moves back to an earlier length of the record. Returns false if that text was not kept, or if
  /// reading would no longer take linear time.
  boolean rewind(int length, long line) {
    if (kept.length() > SizeLimits.RECORD_CHARS_MAX
        || rereadChars > text.offset() + SizeLimits.RECORD_CHARS_MAX) {
      return false;
    }
    rereadChars += kept.length() - length;
    text.unread(kept.substring(length), line);
    return true;
  }

  /// Consumes white space, comments and the byte order marks of concatenated files. Returns the
  /// next character.
  int skipBlanks(boolean isInValue) throws IOException {
    while (true) {
      int next = text.peek();
      if (next == '\n' || next == '\r') {
        isAtLineStart = true;
        indentation = 0;
        take();
      } else if (Character.isWhitespace(next) || next == BYTE_ORDER_MARK) {
        indentation += isAtLineStart && next != BYTE_ORDER_MARK ? 1 : 0;
        take();
      } else if (isAtComment(next) && (isIon || isAtLineStart || !isInValue)) {
        skipComment();
      } else {
        return next;
      }
    }
  }

  private boolean isAtComment(int next) throws IOException {
    return next == '#'
        ? syntax == Syntax.JSON_FILE
        : next == '/' && syntax != Syntax.JSON && !isInBlob && (text.isAt("//") || text.isAt("/*"));
  }

  private void skipComment() throws IOException {
    long line = text.line();
    if (!takeIf("/*")) {
      takeLine();
      return;
    }
    while (!takeIf("*/")) {
      if (take() == TextCursor.END) {
        unclosedCommentLine = line;
        return;
      }
    }
  }

  /// Consumes the rest of the line, without its line break.
  void takeLine() throws IOException {
    while (!text.isAtLineEnd()) {
      take();
    }
  }

  /// Consumes the token at the cursor.
  ///
  /// @param prefix receives the first characters of a string
  Token next(@Nullable StringBuilder prefix) throws IOException {
    isAtLineStart = false;
    int first = take();
    return switch (first) {
      case '{' -> {
        isInBlob |= isIon && text.peek() == '{';
        yield Token.OPEN;
      }
      case '}' -> {
        isInBlob = false;
        yield Token.CLOSE;
      }
      case '[' -> Token.OPEN;
      case ']' -> Token.CLOSE;
      case '(' -> isIon ? Token.OPEN : word();
      case ')' -> isIon ? Token.CLOSE : word();
      case ',' -> Token.COMMA;
      case ':' -> isIon && takeIf(":") ? Token.ANNOTATION : Token.COLON;
      case '"' -> string(first, prefix);
      case '\'' -> !isIon ? word() : takeIf("''") ? longString() : string(first, null);
      default -> word();
    };
  }

  private Token word() throws IOException {
    while (!endsWord(text.peek())) {
      take();
    }
    return Token.SCALAR;
  }

  private boolean endsWord(int next) throws IOException {
    return switch (next) {
      case TextCursor.END, '{', '}', '[', ']', ',', ':', '"' -> true;
      case '(', ')', '\'' -> isIon;
      default -> Character.isWhitespace(next) || (isIon && isAtComment(next));
    };
  }

  private Token string(int quote, @Nullable StringBuilder prefix) throws IOException {
    while (!text.isAtLineEnd()) {
      int next = take();
      if (next == quote) {
        return Token.SCALAR;
      }
      // Only Ion can escape a line break.
      if (next == '\\' && (isIon || !text.isAtLineEnd()) && !takeIf("\r\n")) {
        take();
      }
      if (prefix != null && prefix.length() < PREFIX_CHARS_MAX) {
        prefix.append((char) next);
      } else {
        text.takeUnescaped(quote, kept, SizeLimits.RECORD_CHARS_MAX - kept.length());
      }
    }
    return Token.UNCLOSED_STRING;
  }

  private Token longString() throws IOException {
    while (!takeIf(LONG_QUOTE)) {
      takeIf("\\");
      if (take() == TextCursor.END) {
        return Token.UNCLOSED_STRING;
      }
    }
    return Token.SCALAR;
  }

  private boolean takeIf(String expected) throws IOException {
    boolean isNext = text.isAt(expected);
    for (int left = expected.length(); isNext && left > 0; left--) {
      take();
    }
    return isNext;
  }

  private int take() throws IOException {
    int next = text.take();
    if (next != TextCursor.END && kept.length() <= SizeLimits.RECORD_CHARS_MAX) {
      kept.append((char) next);
    }
    return next;
  }
}
