package dev.evenkeel.data.text;

import dev.evenkeel.data.text.RecordReader.Syntax;
import dev.evenkeel.data.text.Tokenizer.Token;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/// Finds the end of one record. A well-formed record ends where its value ends.
///
/// Layout matters only once a record is known to be malformed. It then ends before a *boundary*: a
/// line that starts like a record and is not indented more than the record's first line.
final class RecordScan {
  private static final int MEMBERS_MAX = 10;

  private final TextCursor text;
  private final Tokenizer tokens;
  private final Syntax syntax;
  private final long line;
  private final long margin;
  private final int first;
  private final Map<String, TextRecord.Member> members = new HashMap<>();
  private final StringBuilder name = new StringBuilder();
  private boolean listsMembers;
  private Token previous = Token.OPEN;
  private long depth;
  private long openLists;

  /// Whether brackets can no longer be matched.
  private boolean isDamaged;

  /// The depth at the first boundary that the value has crossed, or 0.
  private long boundaryDepth;

  /// The length of the first line if a boundary follows it, or 0.
  private int firstLineLength;

  /// Whether the value at the first boundary has turned out to be part of this record.
  private boolean isBoundaryNested;

  RecordScan(TextCursor text, Tokenizer tokens, Syntax syntax) throws IOException {
    this.text = text;
    this.tokens = tokens;
    this.syntax = syntax;
    this.line = text.line();
    this.margin = tokens.indentation();
    this.first = text.peek();
    this.listsMembers = syntax == Syntax.JSON_FILE && first == '{';
  }

  /// @param isElement whether the record is in an array, which has no boundaries
  TextRecord read(boolean isElement) throws IOException {
    tokens.startRecord();
    while (true) {
      if (isDamaged) {
        tokens.takeLine();
      } else {
        takeToken();
      }
      int length = tokens.keptLength();
      long lastLine = text.line();
      int next = tokens.skipBlanks(depth > 0);
      if (depth == 0 && !isDamaged && !isInAnnotation()) {
        boolean isNewLine = tokens.isAtLineStart() && (first != '{' || ",]}".indexOf(next) < 0);
        if (isElement || next == TextCursor.END || isNewLine || isAtValue(next)) {
          return record(length, lastLine, true);
        }
        // A stray bracket may have closed the value early, which would drop attributes. Or the
        // value is nested in a malformed record, and would overwrite an item.
        isDamaged = true;
      }
      boolean isBoundary = !isElement && isAtBoundary(next);
      if (next == TextCursor.END || (isElement && isDamaged) || (isBoundary && !canContinue())) {
        // A truncated line must not take the following lines with it.
        return firstLineLength > 0 && !isBoundaryNested && tokens.rewind(firstLineLength, line)
            ? record(firstLineLength, line, false)
            : record(length, lastLine, false);
      }
      if (isBoundary && boundaryDepth == 0 && depth > 0) {
        boundaryDepth = depth;
        firstLineLength = lastLine == line ? length : 0;
      }
    }
  }

  private void takeToken() throws IOException {
    int next = text.peek();
    boolean isInMember = listsMembers && depth == 1;
    if (isInMember && previous == Token.COLON) {
      TextRecord.Member member = new TextRecord.Member(text.offset(), (char) next);
      listsMembers = members.put(name.toString(), member) == null && members.size() <= MEMBERS_MAX;
      name.setLength(0);
    } else if (isInMember && (next == '[' || next == '{')) {
      listsMembers = false;
    }
    Token token = tokens.next(isInMember && previous != Token.COLON ? name : null);
    boolean endsElement = token == Token.COMMA || token == Token.CLOSE;
    isDamaged =
        token == Token.UNCLOSED_STRING || (depth == 0 && (endsElement || token == Token.COLON));
    isBoundaryNested |= endsElement && depth == boundaryDepth;
    depth += token == Token.OPEN ? 1 : token == Token.CLOSE ? -1 : 0;
    openLists += next == '[' ? 1 : next == ']' ? -1 : 0;
    previous = token;
  }

  private boolean isInAnnotation() throws IOException {
    return previous == Token.ANNOTATION
        || (syntax == Syntax.ION && previous == Token.SCALAR && text.isAt("::"));
  }

  private boolean isAtValue(int next) throws IOException {
    return syntax == Syntax.ION
        ? ",:]})".indexOf(next) < 0
        : "{[\"-0123456789".indexOf(next) >= 0
            || text.isAt("null")
            || text.isAt("true")
            || text.isAt("false");
  }

  private boolean isAtBoundary(int next) {
    boolean isStrayText = isDamaged && first != '{' && first != '[';
    return tokens.isAtLineStart()
        && tokens.indentation() <= margin
        && (next == '{' || (next == '$' && syntax == Syntax.ION) || isStrayText);
  }

  /// The elements of an unindented list are not records, even after an error.
  private boolean canContinue() {
    return (isBoundaryNested && openLists > 0)
        || (!isDamaged && previous != Token.SCALAR && previous != Token.CLOSE);
  }

  private TextRecord record(int length, long lastLine, boolean isBalanced) {
    String kept = tokens.kept(length);
    return new TextRecord(
        line,
        lastLine,
        SizeLimits.isTooLarge(kept) ? null : kept,
        isBalanced,
        isBalanced && listsMembers ? members : Map.of());
  }
}
