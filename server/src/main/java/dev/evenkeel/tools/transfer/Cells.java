package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.transfer.ReadingOptions.Decimal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Infers the types of CSV cells, and escapes strings so that they remain strings.
///
/// A leading apostrophe marks a string that a spreadsheet would treat as a formula, or that an
/// import would treat as another type. The apostrophe is not part of the value.
///
/// A spreadsheet that opens a CSV file turns the postal code `04000` into 4000, even in quotes, and
/// displays any apostrophe. Such a string is therefore written as the formula `="04000"`.
final class Cells {
  private static final String FORMULA = "=+-@\t\r";

  /// A spreadsheet's exponent always has a sign, unlike the part number `1E5`.
  private static final String EXPONENT = "([eE][-+]\\d+)?";

  private static final Pattern WITH_POINT = notation(",", "\\.");
  private static final Pattern WITH_COMMA = notation(".", ",");

  /// What people, spreadsheets and databases write in place of a missing value, in lower case.
  private static final Set<String> MARKERS =
      Set.of(
          "n/a", "na", "n.a.", "#n/a", "<na>", "null", "(null)", "none", "nil", "nan", "\\n", "-",
          "--", "–", "—", "?", ".", "..", "#div/0!", "#value!", "#ref!", "#num!", "#name?",
          "#null!");

  private static final int MARKER_CHARS_MAX = 7;

  private static final Pattern SIGNED = Pattern.compile("[-+]?\\d+(\\.\\d+)?");

  /// Among the [#SIGNED] strings, those with a plus sign, a leading or trailing zero, or more
  /// digits than a spreadsheet displays. A string in a formula has at most 255 characters.
  private static final Pattern REFORMATTED =
      Pattern.compile("(?=.{1,255}$)(\\+.*|-?0\\d.*|.*\\..*0|.{12,})");

  private static final Pattern LITERAL = Pattern.compile("=\"(" + SIGNED.pattern() + ")\"");

  private static final int BRIEF_CHARS = 60;

  private Cells() {}

  /// Excludes plus signs and leading zeros, which indicate phone numbers and postal codes. Phone
  /// numbers also have groups of three digits, so an ordinary space groups only before a fraction.
  private static Pattern notation(String grouping, String separator) {
    String groups =
        "([" + grouping + "'’\u00A0\u202F]\\d{3}){1,12}|( \\d{3}){1,12}(?=" + separator + ")";
    return Pattern.compile(
        "-?(0|[1-9]\\d*+|[1-9]\\d{0,2}(" + groups + "))(" + separator + "\\d++)?" + EXPONENT);
  }

  /// Returns a number in DynamoDB's notation, or null if the content is none with this separator.
  static @Nullable String number(String content, Decimal decimal) {
    boolean isPoint = decimal == Decimal.POINT;
    if (!startsLikeNumber(content)
        || !(isPoint ? WITH_POINT : WITH_COMMA).matcher(content).matches()) {
      return null;
    }
    StringBuilder digits = new StringBuilder(content.length());
    for (int at = 0; at < content.length(); at++) {
      char next = content.charAt(at);
      if (next == (isPoint ? '.' : ',')) {
        digits.append('.');
      } else if (Character.isLetterOrDigit(next) || next == '-' || next == '+') {
        digits.append(next);
      }
    }
    return digits.toString();
  }

  /// Most cells are text, for which even a match that fails at once would dominate a transfer.
  private static boolean startsLikeNumber(String content) {
    return !content.isEmpty() && (content.charAt(0) == '-' || Character.isDigit(content.charAt(0)));
  }

  /// Whether the content usually stands for a missing value.
  static boolean isMarker(String content) {
    return content.length() <= MARKER_CHARS_MAX
        && MARKERS.contains(content.toLowerCase(Locale.ROOT));
  }

  /// The type of a column's cells.
  enum Kind {
    TEXT("string"),
    NUMBER("number"),
    BOOLEAN("boolean"),
    JSON("JSON"),
    BINARY("binary");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  /// Infers the type of a single cell. A number may have either decimal separator.
  static Kind kind(String cell) {
    String content = cell.strip();
    String digits = number(content, Decimal.POINT);
    digits = digits == null ? number(content, Decimal.COMMA) : digits;
    if (digits != null && DynamoJson.number(digits) != null) {
      return Kind.NUMBER;
    }
    if (content.equalsIgnoreCase("true") || content.equalsIgnoreCase("false")) {
      return Kind.BOOLEAN;
    }
    return json(content) == null ? Kind.TEXT : Kind.JSON;
  }

  /// Parses a cell that contains a JSON array or object. Returns null for any other cell.
  static @Nullable AttributeValue json(String cell) {
    if (!cell.startsWith("{") && !cell.startsWith("[")) {
      return null;
    }
    try {
      return JsonText.parse(cell);
    } catch (SyntaxException _) {
      return null;
    }
  }

  /// Parses a cell in DynamoDB JSON, such as `{"N":"5"}`. Returns null for any other cell.
  static @Nullable AttributeValue typed(String cell) {
    AttributeValue json = cell.startsWith("{\"") ? json(cell) : null;
    return json == null ? null : DynamoJson.value(json);
  }

  /// Returns the cell that [#typed] reads as this value.
  static String withType(AttributeValue value) {
    return JsonText.text(DynamoJson.of(value));
  }

  /// Shortens a cell and replaces its control characters, for use in a message.
  static String brief(String cell) {
    return (cell.length() > BRIEF_CHARS ? cell.substring(0, BRIEF_CHARS) + "…" : cell)
        .replaceAll("\\p{Cc}", " ");
  }

  /// Whether the cell starts with an apostrophe that is an escape mark rather than data.
  static boolean isMarked(String cell) {
    int start = 0;
    while (start < cell.length() && cell.charAt(start) == '\'') {
      start++;
    }
    return start > 0 && start < cell.length() && needsMark(cell.substring(start));
  }

  /// Returns a cell's text without its escape mark.
  static String text(String cell) {
    Matcher literal = LITERAL.matcher(cell);
    if (literal.matches()) {
      return literal.group(1);
    }
    return isMarked(cell) ? cell.substring(1) : cell;
  }

  /// Returns the cell for a string, escaped if necessary.
  ///
  /// @param isColumnAmbiguous whether every string in the column looks like the same non-string
  ///   type
  static String marked(String text, boolean isColumnAmbiguous) {
    boolean isFormula = needsMark(text) && kind(text) == Kind.TEXT;
    boolean isTyped = typed(text) != null;
    if (isFormula || isTyped || (isColumnAmbiguous && kind(text) != Kind.TEXT)) {
      return "'" + text;
    }
    return SIGNED.matcher(text).matches() && REFORMATTED.matcher(text).matches()
        ? "=\"" + text + '"'
        : text;
  }

  /// Whether the text could be mistaken for a formula, another type or an already escaped string.
  private static boolean needsMark(String text) {
    boolean isFormula = FORMULA.indexOf(text.charAt(0)) >= 0 && !SIGNED.matcher(text).matches();
    return isFormula || kind(text) != Kind.TEXT || isMarked(text);
  }
}
