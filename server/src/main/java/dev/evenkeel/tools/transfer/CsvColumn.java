package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.transfer.Cells.Kind;
import dev.evenkeel.tools.transfer.ReadingOptions.Decimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A column of a CSV file. The first pass infers its type from all its cells, and the second
/// converts them.
///
/// A column is numeric only if every cell is a number. Ambiguous values are never guessed: if the
/// point in `1.234` could be a thousands separator, the user must specify the decimal separator.
final class CsvColumn {
  private static final Pattern WITH_COMMA =
      Pattern.compile("-?(0|[1-9]\\d*|[1-9]\\d{0,2}(\\.\\d{3})+)(,\\d+)?" + Cells.EXPONENT);
  private static final Pattern WITH_POINT = Pattern.compile("-?[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?");
  private static final Pattern MAYBE_THOUSANDS = Pattern.compile("-?[1-9]\\d{0,2}(\\.\\d{3})+");

  private static final Pattern AMOUNT =
      Pattern.compile("-?\\p{Sc}\\h?-?\\d[\\d.,]*+|-?\\d[\\d.,]*+\\h?[\\p{Sc}%]");
  private static final Pattern TRAILING_ZERO = Pattern.compile("-?\\d+\\.\\d*0");

  private final String name;
  private final boolean readsTypedValues;
  private final @Nullable Decimal decimal;

  /// The type dictated by the table's key or by `--types`; null if it is inferred from the cells.
  private final @Nullable Kind declared;

  private @Nullable Kind inferred;
  private boolean hasCommas;
  private boolean hasOtherPoints;
  private @Nullable String ambiguous;
  private long numbers;
  private long others;

  /// The cells among `others` that are a number with a currency or percent sign.
  private long amounts;

  /// Describes the first cell that is not a number.
  private String firstNonNumber = "";

  /// The first cell that loses a trailing zero when it is stored as a number.
  private String rewritten = "";

  /// The first cell whose leading apostrophe is removed.
  private String marked = "";

  private boolean hasValues;

  CsvColumn(String name, @Nullable Kind declared, ReadingOptions options) {
    this.name = name;
    this.declared = declared;
    this.decimal = options.decimal();
    this.readsTypedValues = options.format() != ReadingOptions.Format.PLAIN;
  }

  String name() {
    return name;
  }

  boolean hasValues() {
    return hasValues;
  }

  Kind kind() {
    return declared != null ? declared : inferred == null ? Kind.TEXT : inferred;
  }

  /// @param mayUseDecimalComma whether the file probably comes from a locale that uses decimal
  ///   commas
  void observe(long line, String cell, boolean mayUseDecimalComma) {
    hasValues |= !cell.isBlank();
    if (cell.isBlank() || name.isEmpty() || (readsTypedValues && Cells.typed(cell) != null)) {
      return;
    }
    String content = cell.strip();
    if (decimal == null && mayUseDecimalComma && MAYBE_THOUSANDS.matcher(content).matches()) {
      ambiguous =
          ambiguous == null ? "line " + line + ": ambiguous number '" + content + "'" : ambiguous;
    } else {
      hasOtherPoints |= content.indexOf('.') >= 0;
    }
    boolean isComma = content.indexOf(',') >= 0 && WITH_COMMA.matcher(content).matches();
    hasCommas |= isComma;
    boolean isMarked = Cells.isMarked(cell);
    if (isMarked && marked.isEmpty()) {
      marked = Cells.brief(cell) + " on line " + line;
    }
    Kind kind = isMarked ? Kind.TEXT : Cells.kind(normalizeNumber(content));
    if (kind == Kind.NUMBER) {
      numbers++;
      if (rewritten.isEmpty() && TRAILING_ZERO.matcher(normalizeNumber(content)).matches()) {
        rewritten = "'" + content + "' on line " + line;
      }
    } else {
      firstNonNumber =
          others == 0 ? "line " + line + " has '" + Cells.brief(content) + "'" : firstNonNumber;
      others++;
      amounts += AMOUNT.matcher(content).matches() ? 1 : 0;
    }
    inferred = inferred == null || inferred == kind ? kind : Kind.TEXT;
  }

  /// @throws SyntaxException if the column's numbers are ambiguous
  void validate() throws SyntaxException {
    if (kind() == Kind.NUMBER && ambiguous != null && !hasOtherPoints) {
      throw new SyntaxException(
          ambiguous + " in column '" + name + "'; pass --decimal comma or --decimal point");
    }
  }

  /// Explains why a column that looks numeric is imported as strings. Empty if there is nothing to
  /// report.
  String hint() {
    if (kind() != Kind.TEXT || declared != null) {
      return "";
    }
    if (hasCommas && decimal == null) {
      return name
          + " is imported as strings because its numbers contain commas (pass --decimal comma or point)";
    }
    return numbers > 0 && numbers + amounts >= others - amounts
        ? name + " is imported as strings because " + firstNonNumber + ", which is not a number"
        : "";
  }

  /// Describes how the stored values differ from the cells.
  List<String> warnings() {
    if (kind() == Kind.NUMBER && declared == null && !rewritten.isEmpty()) {
      return List.of(
          "column '"
              + name
              + "' was imported as numbers, so "
              + rewritten
              + " lost its trailing zero; pass --types "
              + name
              + "=string to keep it, or --types "
              + name
              + "=number to confirm");
    }
    return kind() == Kind.TEXT && !marked.isEmpty()
        ? List.of(
            "column '" + name + "': removed the apostrophe that marks a string, as in " + marked)
        : List.of();
  }

  /// Normalizes a number to DynamoDB's notation. Other content does not become a valid number.
  private String normalizeNumber(String content) {
    if (decimal == Decimal.POINT && WITH_POINT.matcher(content).matches()) {
      return content.replace(",", "");
    }
    if (decimal != Decimal.COMMA) {
      return content;
    }
    // With decimal commas, a point that is not a thousands separator makes the cell non-numeric.
    return WITH_COMMA.matcher(content).matches()
        ? content.replace(".", "").replace(',', '.')
        : content.replace('.', ' ');
  }

  /// @throws SyntaxException if the cell does not have the column's type
  AttributeValue value(long line, String cell, TypeConversions conversions) throws SyntaxException {
    AttributeValue typed = readsTypedValues ? Cells.typed(cell) : null;
    if (typed != null) {
      conversions.compare(line, name, null, typed);
      return typed;
    }
    String content = cell.strip();
    AttributeValue value =
        switch (kind()) {
          case TEXT -> new AttributeValue.S(Cells.text(cell));
          case NUMBER -> DynamoJson.number(normalizeNumber(content));
          case BOOLEAN ->
              Cells.kind(content) == Kind.BOOLEAN
                  ? new AttributeValue.Bool(content.equalsIgnoreCase("true"))
                  : null;
          case JSON -> {
            AttributeValue json = Cells.json(content);
            if (json == null || !readsTypedValues) {
              yield json;
            }
            AttributeValue converted = PlainJson.value(json);
            conversions.compare(line, name, json, converted);
            yield converted;
          }
          case BINARY -> DynamoJson.binary(content);
        };
    if (value == null) {
      boolean hasComma = kind() == Kind.NUMBER && WITH_COMMA.matcher(content).matches();
      throw new SyntaxException(
          "invalid value '"
              + Cells.brief(content)
              + "' in column '"
              + name
              + "': expected "
              + kind()
              + (hasComma ? " (pass --decimal comma for decimal commas)" : ""));
    }
    return value;
  }
}
