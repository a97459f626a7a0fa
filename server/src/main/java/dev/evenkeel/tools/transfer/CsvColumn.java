package dev.evenkeel.tools.transfer;

import static dev.evenkeel.tools.transfer.ReadingOptions.flag;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.transfer.Cells.Kind;
import dev.evenkeel.tools.transfer.ReadingOptions.Decimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A column of a CSV file. The first pass infers its type from all its cells, and the second
/// converts them. A column is numeric only if every cell is a number.
final class CsvColumn {
  private static final Pattern AMOUNT =
      Pattern.compile("-?\\p{Sc}\\h?-?\\d[\\d.,]*+|-?\\d[\\d.,]*+\\h?[\\p{Sc}%]");

  /// A fraction that is not zero. `5` and `5.00` are one price, but `1.1` and `1.10` may be two
  /// versions.
  private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.(0*+[1-9]\\d*+)");

  private final String name;
  private final boolean readsTypedValues;
  private final List<String> noValue;

  /// The type dictated by the table's key or by `--types`; null if it is inferred from the cells.
  private final @Nullable Kind declared;

  private final ColumnNumbers notation = new ColumnNumbers();
  private @Nullable Decimal decimal;
  private @Nullable Kind inferred;

  /// The cells such as `N/A`, which decide no type.
  private final SequencedSet<String> markers = new LinkedHashSet<>();

  private long firstMarkerLine;
  private long numbers;
  private long others;

  /// The cells among `others` that are a number with a currency or percent sign.
  private long amounts;

  /// Describes the first cell that is not a number.
  private String firstNonNumber = "";

  /// Has a bit for each number of digits that follows a cell's last separator.
  private long scales;

  private boolean hasTrailingZero;

  /// The first cell whose leading apostrophe is removed.
  private String marked = "";

  /// The first cell that is a string, a number or the like in DynamoDB JSON.
  private String typed = "";

  /// @param noValue the cells that count as empty
  CsvColumn(String name, @Nullable Kind declared, List<String> noValue, ReadingOptions options) {
    this.name = name;
    this.declared = declared;
    this.noValue = noValue;
    this.decimal = options.decimal();
    this.readsTypedValues = options.format() != ReadingOptions.Format.PLAIN;
  }

  String name() {
    return name;
  }

  Kind kind() {
    return declared != null ? declared : inferred == null ? Kind.TEXT : inferred;
  }

  ColumnNumbers notation() {
    return notation;
  }

  /// Whether the cell gives its item no attribute. Only a string can consist of spaces.
  boolean isAbsent(String cell) {
    return name.isEmpty()
        || (kind() == Kind.TEXT ? cell.isEmpty() : cell.isBlank())
        || (!noValue.isEmpty() && noValue.contains(cell.strip()));
  }

  /// Whether the cell has the declared type. An inferred type fits every cell.
  boolean accepts(String cell) {
    return declared == null || declared == Kind.TEXT || isAbsent(cell) || convert(cell) != null;
  }

  void observe(long line, String cell) {
    if (cell.isBlank() || isAbsent(cell)) {
      return;
    }
    AttributeValue value = readsTypedValues ? Cells.typed(cell) : null;
    if (value != null) {
      if (typed.isEmpty() && !PlainJson.isTypedInPlainJson(DynamoJson.of(value))) {
        typed = Cells.brief(cell) + " on line " + line;
      }
      return;
    }
    String content = cell.strip();
    if (Cells.isMarker(content)) {
      firstMarkerLine = markers.isEmpty() ? line : firstMarkerLine;
      markers.add(content);
      return;
    }
    boolean isMarked = Cells.isMarked(cell);
    if (isMarked && marked.isEmpty()) {
      marked = Cells.brief(cell) + " on line " + line;
    }
    Kind kind = isMarked ? Kind.TEXT : Cells.kind(content);
    if (kind == Kind.NUMBER) {
      observeNumber(line, content);
    } else {
      firstNonNumber =
          others == 0 ? "line " + line + " has '" + Cells.brief(content) + "'" : firstNonNumber;
      others++;
      amounts += AMOUNT.matcher(content).matches() ? 1 : 0;
    }
    inferred = inferred == null || inferred == kind ? kind : Kind.TEXT;
  }

  private void observeNumber(long line, String content) {
    numbers++;
    notation.observe(line, content);
    int separator = Math.max(content.lastIndexOf('.'), content.lastIndexOf(','));
    if (separator >= 0) {
      scales |= 1L << (content.length() - separator);
      hasTrailingZero |= content.endsWith("0");
    }
  }

  /// Ends the first pass for the cells of this column alone.
  void settleKind(char delimiter) {
    if (inferred == Kind.NUMBER && !notation.areNumbers(decimal, delimiter)) {
      inferred = Kind.TEXT;
    }
  }

  /// @throws SyntaxException if the column has two readings
  void settleDoubts(ColumnNumbers.Evidence file) throws SyntaxException {
    if (declared == null && kind() != Kind.TEXT && !markers.isEmpty()) {
      throw new SyntaxException(
          "line "
              + firstMarkerLine
              + ": '"
              + markers.getFirst()
              + "' is not of type "
              + kind()
              + " like the other cells in column '"
              + name
              + "'; pass "
              + markers.stream()
                  .map(each -> flag("no-value", each))
                  .collect(Collectors.joining(" "))
              + " to leave such cells out, or "
              + flag("types", name + "=string"));
    }
    if (kind() == Kind.NUMBER && decimal == null) {
      decimal = notation.separator(name, file);
    }
  }

  /// Whether two different cells could become one number, which takes another pass to check.
  boolean mayMergeCells() {
    return declared == null
        && kind() == Kind.NUMBER
        && hasTrailingZero
        && Long.bitCount(scales) > 1;
  }

  /// @param values the numbers of earlier cells
  /// @param spellings their digits, including trailing zeros
  /// @throws SyntaxException if an earlier cell has the same number with other digits
  void requireDistinct(long line, String cell, RepeatedKeys values, RepeatedKeys spellings)
      throws SyntaxException {
    @Nullable String digits = isAbsent(cell) ? null : digits(cell.strip());
    if (digits == null || !FRACTION.matcher(digits).matches()) {
      return;
    }
    String key = name + "=" + digits;
    if (!spellings.isRepeated(key) && values.isRepeated(key.replaceFirst("0+$", ""))) {
      throw new SyntaxException(
          "line "
              + line
              + ": '"
              + cell.strip()
              + "' would become the same number as a different cell in column '"
              + name
              + "'; pass "
              + flag("types", name + "=string")
              + " or "
              + flag("types", name + "=number"));
    }
  }

  /// Explains why a column that looks numeric is imported as strings. Empty if there is nothing to
  /// report.
  String hint() {
    if (kind() != Kind.TEXT || declared != null || numbers == 0) {
      return "";
    }
    if (others == 0) {
      return name + " is imported as strings because its cells do not share a decimal separator";
    }
    return numbers + amounts >= others - amounts
        ? name + " is imported as strings because " + firstNonNumber + ", which is not a number"
        : "";
  }

  /// Describes the escapes of [CsvExport], which a file from elsewhere may not mean as such.
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (kind() == Kind.TEXT && !marked.isEmpty()) {
      warnings.add(
          "column '" + name + "': removed the apostrophe that marks a string, as in " + marked);
    }
    if (!typed.isEmpty()) {
      warnings.add(
          "column '"
              + name
              + "': read "
              + typed
              + " as DynamoDB JSON; pass --format plain to read maps");
    }
    return warnings;
  }

  private @Nullable String digits(String content) {
    if (decimal != null) {
      return Cells.number(content, decimal);
    }
    @Nullable String withPoint = Cells.number(content, Decimal.POINT);
    return withPoint != null ? withPoint : Cells.number(content, Decimal.COMMA);
  }

  /// A column that is declared as numeric may also have leading zeros and plus signs.
  private @Nullable AttributeValue number(String content) {
    @Nullable String digits = digits(content);
    if (digits == null && decimal == Decimal.COMMA && content.indexOf('.') >= 0) {
      return null;
    }
    return DynamoJson.number(digits == null ? content : digits);
  }

  private @Nullable AttributeValue convert(String cell) {
    AttributeValue value = readsTypedValues ? Cells.typed(cell) : null;
    if (value != null) {
      return value;
    }
    String content = cell.strip();
    return switch (kind()) {
      case TEXT -> new AttributeValue.S(Cells.text(cell));
      case NUMBER -> number(content);
      case BOOLEAN ->
          Cells.kind(content) == Kind.BOOLEAN
              ? new AttributeValue.Bool(content.equalsIgnoreCase("true"))
              : null;
      case JSON -> {
        AttributeValue json = Cells.json(content);
        yield json == null || !readsTypedValues ? json : PlainJson.value(json);
      }
      case BINARY -> DynamoJson.binary(content);
    };
  }

  /// @throws SyntaxException if the cell does not have the column's type
  AttributeValue value(String cell) throws SyntaxException {
    @Nullable AttributeValue value = convert(cell);
    if (value == null) {
      String content = cell.strip();
      throw new SyntaxException(
          "invalid value '"
              + Cells.brief(content)
              + "' in column '"
              + name
              + "': expected "
              + kind()
              + (Cells.isMarker(content)
                  ? " (pass " + flag("no-value", content) + " to leave such cells out)"
                  : ""));
    }
    return value;
  }
}
