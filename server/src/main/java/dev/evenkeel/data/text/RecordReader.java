package dev.evenkeel.data.text;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Splits JSON or Ion text into records without parsing them, so that an invalid or oversized
/// record can be rejected and the next one still read. Memory use is bounded by [SizeLimits].
///
/// A bulk put resumes at a count of records that includes the rejected ones, possibly on a node of
/// another release. Splitting malformed text differently would therefore skip or repeat items.
public final class RecordReader {
  private final TextCursor text;
  private final Syntax syntax;
  private final Tokenizer tokens;
  private boolean endsWithArray;

  /// The bracket of the first array or object, or 0.
  private int firstBracket;

  /// The number of open arrays around the records.
  private int arrays;

  private boolean needsComma;

  /// The line of a comma that no value has followed yet, or 0.
  private long commaLine;

  /// What the text may contain.
  public enum Syntax {
    /// A sequence of JSON values.
    JSON,
    /// JSON with comments between records. If it starts with an array, the elements of its arrays
    /// are the records.
    JSON_FILE,
    /// A sequence of Ion values. Version markers and symbol tables are records too.
    ION
  }

  public RecordReader(TextCursor text, Syntax syntax) {
    this.text = text;
    this.syntax = syntax;
    this.tokens = new Tokenizer(text, syntax);
  }

  /// Returns a reader of only the JSON array that starts at the cursor.
  public static RecordReader ofArray(TextCursor text) {
    RecordReader reader = new RecordReader(text, Syntax.JSON_FILE);
    reader.endsWithArray = true;
    return reader;
  }

  /// Skips white space and comments, and returns the next character or [TextCursor#END].
  public int peek() throws IOException {
    return tokens.skipBlanks(false);
  }

  /// Returns the next record, or null at the end.
  ///
  /// @throws SyntaxException if the start of the next record cannot be determined
  public @Nullable TextRecord next() throws IOException, SyntaxException {
    for (int next = peek(); next != TextCursor.END; next = peek()) {
      if (firstBracket == 0 && (next == '[' || next == '{')) {
        firstBracket = next;
      }
      if (syntax != Syntax.JSON_FILE || firstBracket != '[' || "[],".indexOf(next) < 0) {
        return record();
      }
      punctuation(text.take());
      if (endsWithArray && arrays == 0) {
        return null;
      }
    }
    if (tokens.unclosedCommentLine() > 0) {
      throw error(tokens.unclosedCommentLine(), "unclosed comment");
    }
    if (arrays > 0) {
      throw error(text.line(), "the file ends before the closing ]");
    }
    return null;
  }

  private TextRecord record() throws IOException, SyntaxException {
    startValue();
    needsComma = arrays > 0;
    TextRecord record = new RecordScan(text, tokens, syntax).read(arrays > 0);
    if (arrays > 0 && !record.isBalanced()) {
      throw error(record.line(), "the value that starts here has an unclosed quote or bracket");
    }
    return record;
  }

  private void startValue() throws SyntaxException {
    if (needsComma) {
      throw error(text.line(), "missing comma between array elements, or a stray bracket");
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

  private static SyntaxException error(long line, String problem) {
    return new SyntaxException("line " + line + ": " + problem);
  }
}
