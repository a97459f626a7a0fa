package dev.evenkeel.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What a cell of a CSV file says, and how text stays text in it.
///
/// An apostrophe in front marks a text that a spreadsheet would take for a formula, or this program
/// for something else; it is no part of the text.
final class Cells {
  private static final String FORMULA = "=+-@\t\r";

  /// A spreadsheet's exponent always has a sign, unlike the part number `1E5`.
  static final String EXPONENT = "([eE][-+]\\d+)?";

  /// No plus sign and no leading zeros: those are telephone numbers and postal codes.
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?" + EXPONENT);

  private static final Pattern SIGNED = Pattern.compile("[-+]?\\d+(\\.\\d+)?");

  private static final int BRIEF_CHARS = 60;

  private Cells() {}

  /// What all cells of a column are, if nothing else is said.
  enum Kind {
    TEXT("text"),
    NUMBER("number"),
    TRUTH("true or false"),
    JSON("JSON"),
    BINARY("binary");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    @Override
    public String toString() {
      return word;
    }
  }

  /// What a cell alone looks like.
  static Kind kind(String cell) {
    String content = cell.strip();
    if (NUMBER.matcher(content).matches() && TypedForm.number(content) != null) {
      return Kind.NUMBER;
    }
    if (content.equalsIgnoreCase("true") || content.equalsIgnoreCase("false")) {
      return Kind.TRUTH;
    }
    return json(content) == null ? Kind.TEXT : Kind.JSON;
  }

  /// The value of a cell that is an array or an object; null for any other.
  static @Nullable AttributeValue json(String cell) {
    if (!cell.startsWith("{") && !cell.startsWith("[")) {
      return null;
    }
    try {
      return JsonText.parse(cell);
    } catch (TextFault _) {
      return null;
    }
  }

  /// The value of a cell that names its own type, as `{"N":"5"}` does; null for any other.
  static @Nullable AttributeValue typed(String cell) {
    AttributeValue json = cell.startsWith("{\"") ? json(cell) : null;
    return json == null ? null : TypedForm.value(json);
  }

  /// Returns the cell that [#typed] reads as this value.
  static String withType(AttributeValue value) {
    return new String(JsonText.bytes(TypedForm.of(value)), UTF_8);
  }

  /// Shortens a cell and replaces its control characters, for use in a message.
  static String brief(String cell) {
    return (cell.length() > BRIEF_CHARS ? cell.substring(0, BRIEF_CHARS) + "…" : cell)
        .replaceAll("\\p{Cc}", " ");
  }

  /// Whether the apostrophe in front of a cell is a mark.
  static boolean isMarked(String cell) {
    int start = 0;
    while (start < cell.length() && cell.charAt(start) == '\'') {
      start++;
    }
    return start > 0 && start < cell.length() && needsMark(cell.substring(start));
  }

  /// The text of a cell, without its mark.
  static String text(String cell) {
    return isMarked(cell) ? cell.substring(1) : cell;
  }

  /// The cell of a text.
  ///
  /// @param isAlike whether the whole column looks like something else than text
  static String marked(String text, boolean isAlike) {
    boolean isFormula = needsMark(text) && kind(text) == Kind.TEXT;
    boolean isTyped = typed(text) != null;
    return isFormula || isTyped || (isAlike && kind(text) != Kind.TEXT) ? "'" + text : text;
  }

  /// Whether text must be told from a formula, a value, or a text with a mark.
  private static boolean needsMark(String text) {
    boolean isFormula = FORMULA.indexOf(text.charAt(0)) >= 0 && !SIGNED.matcher(text).matches();
    return isFormula || kind(text) != Kind.TEXT || isMarked(text);
  }
}
