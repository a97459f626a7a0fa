package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.text.SizeLimits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.data.text.TextCursor;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Splits JSON text into records without parsing them, so that an invalid or oversized record can
/// be rejected and the next one still read. Memory use is bounded by [SizeLimits].
final class JsonSplitter {
  /// Longer than every name in [ScanResponse#MEMBERS].
  private static final int NAME_CHARS_MAX = 32;

  private final TextCursor text;
  private final Layout layout;
  private final StringBuilder record = new StringBuilder();

  /// The number of open arrays around the records.
  private int arrays;

  private boolean needsComma;

  /// The line of a comma that no value has followed yet, or 0.
  private long commaLine;

  /// How the records are arranged.
  enum Layout {
    /// One record per line.
    LINES,
    /// Records that may span lines, in arrays or concatenated.
    DOCUMENT,
    /// The elements of the array that starts at the cursor.
    ARRAY
  }

  /// @param line where the record starts, from 1
  /// @param text null if the record is too large
  /// @param response non-null if the record has the shape of a [ScanResponse]
  record Chunk(long line, @Nullable String text, @Nullable Response response) {}

  /// @param itemsOffset the position of the `[` of `Items` in the text
  record Response(long itemsOffset, Set<String> members) {}

  JsonSplitter(TextCursor text, Layout layout) {
    this.text = text;
    this.layout = layout;
  }

  /// Returns the next record, or null at the end.
  ///
  /// @throws SyntaxException if the start of the next record cannot be determined
  @Nullable Chunk next() throws IOException, SyntaxException {
    for (int next = skipBlanks(); next != TextCursor.END; next = skipBlanks()) {
      if (layout == Layout.LINES || "[],".indexOf(next) < 0) {
        startValue();
        needsComma = arrays > 0;
        return record();
      }
      punctuation(text.take());
      if (layout == Layout.ARRAY && arrays == 0) {
        return null;
      }
    }
    if (arrays > 0) {
      throw error(text.line(), "the file ends before the closing ]");
    }
    return null;
  }

  /// Skips whitespace, comment lines, and the byte order marks of concatenated files.
  private int skipBlanks() throws IOException {
    while (Character.isWhitespace(text.peek()) || text.peek() == '\uFEFF' || isAtComment()) {
      boolean isComment = text.take() == '#';
      while (isComment && !text.isAtLineEnd()) {
        text.take();
      }
    }
    return text.peek();
  }

  private boolean isAtComment() throws IOException {
    return arrays == 0 && text.peek() == '#';
  }

  private void startValue() throws SyntaxException {
    if (needsComma) {
      throw error(text.line(), "missing comma between array elements");
    }
    commaLine = 0;
  }

  private void punctuation(int sign) throws SyntaxException {
    if (sign == '[') {
      startValue();
      arrays++;
    } else if (sign == ',' && needsComma) {
      needsComma = false;
      commaLine = text.line();
    } else if (sign == ']' && commaLine > 0) {
      throw error(commaLine, "trailing comma before ]");
    } else if (sign == ']' && arrays > 0) {
      arrays--;
      needsComma = arrays > 0;
    } else {
      throw error(text.line(), "unexpected '" + (char) sign + "'");
    }
  }

  private Chunk record() throws IOException, SyntaxException {
    long line = text.line();
    record.setLength(0);
    ResponseDetector detector = new ResponseDetector();
    boolean isObject = text.peek() == '{';
    boolean isComplete = value(detector);
    if (!isComplete && layout != Layout.LINES) {
      throw error(line, "the value that starts here has an unclosed quote or bracket");
    }
    if (layout == Layout.LINES) {
      isComplete &= restOfLine();
    }
    return new Chunk(
        line,
        SizeLimits.isTooLarge(record) ? null : record.toString(),
        isObject && isComplete ? detector.response() : null);
  }

  /// Consumes one value by matching quotes and brackets. Returns whether its end was found.
  private boolean value(ResponseDetector detector) throws IOException {
    int depth = 0;
    do {
      if (layout == Layout.LINES ? text.isAtLineEnd() : text.peek() == TextCursor.END) {
        return false;
      }
      switch (take()) {
        case '"' -> {
          if (!string(depth == 1 ? detector.startString() : null)) {
            return false;
          }
        }
        case ':' -> detector.colon(depth);
        case '[' -> detector.array(depth++, text.offset() - 1);
        case '{' -> depth++;
        case ']', '}' -> depth--;
        default -> {
          while (depth == 0 && !text.isAtLineEnd() && ",] ".indexOf(text.peek()) < 0) {
            take();
          }
        }
      }
    } while (depth > 0);
    return true;
  }

  /// Consumes the rest of a string. Returns whether it is closed on the same line.
  ///
  /// @param prefix receives the first characters
  private boolean string(@Nullable StringBuilder prefix) throws IOException {
    boolean isEscaped = false;
    while (!text.isAtLineEnd()) {
      char next = take();
      if (next == '"' && !isEscaped) {
        return true;
      }
      isEscaped = next == '\\' && !isEscaped;
      if (prefix != null && prefix.length() < NAME_CHARS_MAX) {
        prefix.append(next);
      }
    }
    return false;
  }

  /// Adds trailing text to the record, unless another object starts. Returns whether there is none.
  private boolean restOfLine() throws IOException {
    boolean isBlank = true;
    while (!text.isAtLineEnd() && !(isBlank && text.peek() == '{')) {
      isBlank &= Character.isWhitespace(take());
    }
    return isBlank;
  }

  private char take() throws IOException {
    char next = (char) text.take();
    if (record.length() <= SizeLimits.RECORD_CHARS_MAX) {
      record.append(next);
    }
    return next;
  }

  private static SyntaxException error(long line, String problem) {
    return new SyntaxException("line " + line + ": " + problem);
  }

  /// Follows the top-level member names of one object until they rule out a [ScanResponse].
  private static final class ResponseDetector {
    private final StringBuilder string = new StringBuilder();
    private final Set<String> members = new HashSet<>();
    private String member = "";
    private boolean isPossible = true;
    private long itemsOffset = -1;

    @Nullable StringBuilder startString() {
      string.setLength(0);
      return isPossible ? string : null;
    }

    void colon(int depth) {
      if (depth == 1 && isPossible) {
        member = string.toString();
        isPossible = ScanResponse.MEMBERS.contains(member) && members.add(member);
      }
    }

    void array(int depth, long offset) {
      if (depth == 1 && member.equals(ScanResponse.ITEMS)) {
        // A second array without a member name is invalid JSON, which the parser must report.
        isPossible &= itemsOffset < 0;
        itemsOffset = offset;
      }
    }

    @Nullable Response response() {
      return isPossible && itemsOffset >= 0 ? new Response(itemsOffset, members) : null;
    }
  }
}
