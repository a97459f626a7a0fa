package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.CsvReader;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.TableShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The header row of a CSV file: the first row that names the table's key. The header also
/// determines the delimiter, because data rows may contain any character.
///
/// @param row as written in the file
/// @param names the attribute name of each column; empty for a column that is not imported
/// @param rowsAbove the number of non-empty rows above the header
record CsvHeader(
    char delimiter, boolean isSpaced, CsvReader.Row row, List<String> names, int rowsAbove) {
  /// The header of the column that holds the reasons in a file of rejected rows.
  static final String REASON = "(refused because)";

  /// The supported delimiters, in order of preference.
  static final String DELIMITERS = ",;\t|";

  private static final int ROWS_ABOVE_MAX = 50;

  /// A row with one cell may be a title, so a row with several cells is preferred.
  private static final Comparator<CsvHeader> BEST_FIRST =
      Comparator.comparing((CsvHeader header) -> header.names.size() == 1)
          .thenComparingLong(header -> header.row.line())
          .thenComparingInt(header -> -header.names.size());

  /// Returns null if no row names the key.
  ///
  /// @throws SyntaxException if the header names a column twice
  static @Nullable CsvHeader find(ItemFile file, TableShape table)
      throws IOException, SyntaxException {
    CsvHeader best = null;
    for (int at = 0; at < DELIMITERS.length(); at++) {
      CsvHeader found = find(file, table.keys(), DELIMITERS.charAt(at));
      if (found != null && (best == null || BEST_FIRST.compare(found, best) < 0)) {
        best = found;
      }
    }
    if (best != null) {
      best.requireUniqueNames();
    }
    return best;
  }

  private static @Nullable CsvHeader find(ItemFile file, List<String> keys, char delimiter)
      throws IOException {
    boolean isSpaced = CsvReader.isSpaced(file.beginning(), delimiter);
    CsvHeader best = null;
    try (CsvReader rows = new CsvReader(file.reader(), delimiter, isSpaced)) {
      for (int above = 0; above < ROWS_ABOVE_MAX; above++) {
        CsvReader.Row row = rows.next();
        if (row == null) {
          break;
        }
        List<String> names = names(row.cells(), keys);
        if (row.problem().isEmpty() && names.containsAll(keys)) {
          CsvHeader header = new CsvHeader(delimiter, isSpaced, row, names, above);
          if (names.size() > 1) {
            return header;
          }
          best = best == null ? header : best;
        }
      }
    } catch (SyntaxException _) {
      // The delimiter may be wrong. If it is right, reading the rows reports the unclosed quote.
    }
    return best;
  }

  /// Key columns match in any case and get the table's spelling.
  private static List<String> names(List<String> cells, List<String> keys) {
    List<String> names = new ArrayList<>(cells.stream().map(CsvHeader::name).toList());
    for (String key : keys) {
      for (int at = 0; at < names.size() && !names.contains(key); at++) {
        if (names.get(at).equalsIgnoreCase(key) && !keys.contains(names.get(at))) {
          names.set(at, key);
        }
      }
    }
    return names;
  }

  private static String name(String cell) {
    if (Cells.typed(cell) instanceof AttributeValue.S(var exact)) {
      return exact;
    }
    return cell.equals(REASON) ? "" : Cells.text(cell).strip();
  }

  /// Returns the header cell that is read back as exactly this attribute name.
  static String cell(String name) {
    String cell = Cells.marked(name, false);
    return name(cell).equals(name) ? cell : Cells.withType(new AttributeValue.S(name));
  }

  /// Whether a row repeats the header, as in concatenated files, where a byte order mark may
  /// precede it. In a file with one column, a key may well equal the column's name.
  static boolean isRepeat(List<String> header, List<String> row) {
    if (row.size() != header.size()) {
      return false;
    }
    String first = header.getFirst();
    boolean isMarked =
        row.getFirst().startsWith("\uFEFF")
            && List.of(first, '"' + first + '"').contains(row.getFirst().substring(1));
    return (isMarked || (row.size() > 1 && row.getFirst().equals(first)))
        && row.subList(1, row.size()).equals(header.subList(1, header.size()));
  }

  static SyntaxException missing(ItemFile file, TableShape table) {
    String first = file.beginning().strip().lines().findFirst().orElse("");
    return new SyntaxException(
        "no header row names the key of table '"
            + table.name()
            + "' ("
            + String.join(", ", table.keys())
            + "); the file starts with: "
            + Cells.brief(first));
  }

  private void requireUniqueNames() throws SyntaxException {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!name.isEmpty() && !seen.add(name)) {
        throw new SyntaxException(
            "line " + row.line() + ": duplicate column '" + name + "'; rename or remove one");
      }
    }
  }

  /// Opens the file at the first row after the header.
  CsvReader dataRows(ItemFile file) throws IOException, SyntaxException {
    CsvReader rows = new CsvReader(file.reader(), delimiter, isSpaced);
    for (int left = rowsAbove; left >= 0; left--) {
      rows.next();
    }
    return rows;
  }
}
