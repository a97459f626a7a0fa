package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.transfer.ReadingOptions.Decimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the decimal separator of a CSV column.
///
/// `1,234.50` and `19,99` each have one reading, but `1,234` has two. Such a cell follows the other
/// cells of its column, or else the other columns. If they do not decide, the user must.
final class ColumnNumbers {
  private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.[12]\\d\\d){3}");

  /// The separators that some cell requires.
  private final Set<Decimal> required = EnumSet.noneOf(Decimal.class);

  /// The characters in the cells that have two readings.
  private final Set<Decimal> doubtful = EnumSet.noneOf(Decimal.class);

  private String firstDoubt = "";
  private boolean hasDecisiveComma;
  private boolean areAllAddresses = true;

  /// What the numeric columns of a file show together.
  ///
  /// @param shown the separators of columns that contain a comma. A point alone is weak evidence,
  ///   because versions and coordinates have one in every locale.
  /// @param hasPoints whether any column requires a decimal point
  record Evidence(char delimiter, Set<Decimal> shown, boolean hasPoints) {
    static Evidence of(char delimiter, List<ColumnNumbers> columns) {
      Set<Decimal> shown = EnumSet.noneOf(Decimal.class);
      columns.stream()
          .filter(column -> column.hasDecisiveComma && column.required.size() == 1)
          .forEach(column -> shown.addAll(column.required));
      return new Evidence(
          delimiter,
          shown,
          columns.stream().anyMatch(each -> each.required.contains(Decimal.POINT)));
    }
  }

  void observe(long line, String content) {
    boolean hasComma = content.indexOf(',') >= 0;
    if (!hasComma && content.indexOf('.') < 0) {
      areAllAddresses = false;
      return;
    }
    areAllAddresses = areAllAddresses && ADDRESS.matcher(content).matches();
    boolean fitsPoint = Cells.number(content, Decimal.POINT) != null;
    boolean fitsComma = Cells.number(content, Decimal.COMMA) != null;
    if (fitsPoint && fitsComma) {
      doubtful.add(hasComma ? Decimal.COMMA : Decimal.POINT);
      if (firstDoubt.isEmpty()) {
        firstDoubt = "line " + line + ": ambiguous number '" + content + "'";
      }
    } else if (fitsPoint || fitsComma) {
      required.add(fitsPoint ? Decimal.POINT : Decimal.COMMA);
      hasDecisiveComma |= hasComma;
    }
  }

  /// Whether the cells are numbers in one notation, rather than codes that resemble numbers.
  ///
  /// @param given the user's separator, if any
  boolean areNumbers(@Nullable Decimal given, char delimiter) {
    if (given != null) {
      return Set.of(given).containsAll(required);
    }
    boolean hasOnlyGroupingPoints = required.contains(Decimal.COMMA) && !hasDecisiveComma;
    return required.size() < 2 && !(hasOnlyGroupingPoints && (delimiter == ',' || areAllAddresses));
  }

  /// Returns null if no cell depends on the separator.
  ///
  /// @throws SyntaxException if a cell has two readings, and nothing decides between them
  @Nullable Decimal separator(String column, Evidence file) throws SyntaxException {
    if (required.size() == 1) {
      return required.iterator().next();
    }
    if (doubtful.isEmpty()) {
      return null;
    }
    if (required.isEmpty() && doubtful.size() == 1) {
      // Spreadsheets separate cells with semicolons where the comma is the decimal separator.
      boolean isUsualPoint = doubtful.contains(Decimal.POINT) && file.delimiter != ';';
      if (!file.shown.contains(Decimal.COMMA) && (isUsualPoint || !file.shown.isEmpty())) {
        return Decimal.POINT;
      }
      if (file.shown.contains(Decimal.COMMA) && !file.hasPoints && !isUsualPoint) {
        return Decimal.COMMA;
      }
    }
    throw new SyntaxException(
        firstDoubt + " in column '" + column + "'; pass --decimal comma or --decimal point");
  }
}
