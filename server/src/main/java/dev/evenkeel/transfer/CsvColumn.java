package dev.evenkeel.transfer;

import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.transfer.Cells.Kind;
import dev.evenkeel.transfer.ReadingOptions.Decimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A column of a CSV file: first it sees all its cells and finds what they are, then it reads them.
///
/// A column is a number only where every cell is one. What could be two things is never guessed:
/// where `1.234` may be a thousand and more, the person has to say.
final class CsvColumn {
  private static final Pattern WITH_COMMA =
      Pattern.compile("-?(0|[1-9]\\d*|[1-9]\\d{0,2}(\\.\\d{3})+)(,\\d+)?" + Cells.EXPONENT);
  private static final Pattern WITH_POINT = Pattern.compile("-?[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?");
  private static final Pattern MAYBE_THOUSANDS = Pattern.compile("-?[1-9]\\d{0,2}(\\.\\d{3})+");

  private static final Pattern TRAILING_ZERO = Pattern.compile("-?\\d+\\.\\d*0");

  private final String name;
  private final boolean readsTypedValues;
  private final @Nullable Decimal decimal;

  /// What it is by the table's key or the person's word; null where the cells decide.
  private final @Nullable Kind given;

  private @Nullable Kind seen;
  private boolean hasCommas;
  private boolean hasOtherPoints;
  private @Nullable String ambiguous;
  private long numbers;
  private long others;

  /// The first cell that is no number.
  private String odd = "";

  /// The first cell that loses a trailing zero when it is stored as a number.
  private String rewritten = "";

  /// The first cell whose leading apostrophe is removed.
  private String marked = "";

  private boolean hasValues;

  CsvColumn(String name, @Nullable Kind given, ReadingOptions options) {
    this.name = name;
    this.given = given;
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
    return given != null ? given : seen == null ? Kind.TEXT : seen;
  }

  /// @param isForeign whether the file is of a country that writes commas for points
  void see(long line, String cell, boolean isForeign) {
    hasValues |= !cell.isBlank();
    if (cell.isBlank() || name.isEmpty() || (readsTypedValues && Cells.typed(cell) != null)) {
      return;
    }
    String content = cell.strip();
    if (decimal == null && isForeign && MAYBE_THOUSANDS.matcher(content).matches()) {
      ambiguous = ambiguous == null ? "line " + line + ": " + content : ambiguous;
    } else {
      hasOtherPoints |= content.indexOf('.') >= 0;
    }
    boolean isComma = content.indexOf(',') >= 0 && WITH_COMMA.matcher(content).matches();
    hasCommas |= isComma;
    boolean isMarked = Cells.isMarked(cell);
    if (isMarked && marked.isEmpty()) {
      marked = Cells.brief(cell) + " on line " + line;
    }
    Kind kind = isMarked ? Kind.TEXT : Cells.kind(pointed(content));
    if (kind == Kind.NUMBER) {
      numbers++;
      if (rewritten.isEmpty() && TRAILING_ZERO.matcher(pointed(content)).matches()) {
        rewritten = "'" + content + "' on line " + line;
      }
    } else {
      odd = others == 0 ? "line " + line + " has '" + Cells.brief(content) + "'" : odd;
      others++;
    }
    seen = seen == null || seen == kind ? kind : Kind.TEXT;
  }

  /// @throws TextFault when its numbers may be others than they seem
  void decide() throws TextFault {
    if (kind() == Kind.NUMBER && ambiguous != null && !hasOtherPoints) {
      throw new TextFault(
          ambiguous
              + " in column "
              + name
              + " may be a thousand and more, or a number below; say --decimal comma or --decimal"
              + " point");
    }
  }

  /// What a person should know who expects numbers; empty where there is nothing.
  String hint() {
    if (kind() != Kind.TEXT || given != null) {
      return "";
    }
    if (hasCommas && decimal == null) {
      return name
          + " has commas in its numbers and stays text (--decimal comma or point reads them)";
    }
    return numbers > 0 && numbers >= others
        ? name + " stays text, for " + odd + " among its numbers"
        : "";
  }

  /// Describes how the stored values differ from the cells.
  List<String> warnings() {
    if (kind() == Kind.NUMBER && given == null && !rewritten.isEmpty()) {
      return List.of(
          "column '"
              + name
              + "' was imported as numbers, so "
              + rewritten
              + " lost its trailing zero; pass --types "
              + name
              + "=text to keep the text, or --types "
              + name
              + "=number to confirm");
    }
    return kind() == Kind.TEXT && !marked.isEmpty()
        ? List.of("column '" + name + "': removed the apostrophe that marks text, as in " + marked)
        : List.of();
  }

  /// The number as DynamoDB writes it; what is none stays as it is.
  private String pointed(String content) {
    if (decimal == Decimal.POINT && WITH_POINT.matcher(content).matches()) {
      return content.replace(",", "");
    }
    if (decimal != Decimal.COMMA) {
      return content;
    }
    // A point that parts no thousands is no number here.
    return WITH_COMMA.matcher(content).matches()
        ? content.replace(".", "").replace(',', '.')
        : content.replace('.', ' ');
  }

  /// @throws TextFault when the cell is not what the column is
  AttributeValue value(long line, String cell, TypeConversions conversions) throws TextFault {
    AttributeValue typed = readsTypedValues ? Cells.typed(cell) : null;
    if (typed != null) {
      conversions.compare(line, name, null, typed);
      return typed;
    }
    String content = cell.strip();
    AttributeValue value =
        switch (kind()) {
          case TEXT -> new AttributeValue.S(Cells.text(cell));
          case NUMBER -> TypedForm.number(pointed(content));
          case TRUTH ->
              Cells.kind(content) == Kind.TRUTH
                  ? new AttributeValue.Bool(content.equalsIgnoreCase("true"))
                  : null;
          case JSON -> {
            AttributeValue json = Cells.json(content);
            if (json == null || !readsTypedValues) {
              yield json;
            }
            AttributeValue converted = PlainForm.value(json);
            conversions.compare(line, name, json, converted);
            yield converted;
          }
          case BINARY -> TypedForm.binary(content);
        };
    if (value == null) {
      boolean hasComma = kind() == Kind.NUMBER && WITH_COMMA.matcher(content).matches();
      throw new TextFault(
          name
              + " is "
              + kind()
              + ", and '"
              + Cells.brief(content)
              + "' is none"
              + (hasComma ? " (--decimal comma reads decimal commas)" : ""));
    }
    return value;
  }
}
