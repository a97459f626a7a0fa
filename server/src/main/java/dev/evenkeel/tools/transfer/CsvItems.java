package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.CsvReader;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.Cells.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads items from a CSV file saved by a spreadsheet or by [CsvExport]. Each row below the header
/// is one item.
final class CsvItems implements ItemSource {
  private final CsvHeader header;
  private final List<CsvColumn> columns;
  private final List<Integer> keyColumns;
  private CsvReader rows;
  private long repeatedHeaders;

  private interface Observer {
    void observe(CsvReader.Row row) throws SyntaxException;
  }

  private CsvItems(CsvReader rows, CsvHeader header, List<CsvColumn> columns, TableShape table) {
    this.rows = rows;
    this.header = header;
    this.columns = columns;
    this.keyColumns = table.keys().stream().map(header.names()::indexOf).toList();
  }

  /// Opens the file, first reading it to infer the column types.
  ///
  /// @throws SyntaxException if the file has two readings
  static CsvItems open(ItemFile file, CsvHeader header, TableShape table, ReadingOptions options)
      throws IOException, SyntaxException {
    List<CsvColumn> columns = new ArrayList<>();
    for (String name : header.names()) {
      List<String> noValue = table.keys().contains(name) ? List.of() : options.noValue();
      columns.add(new CsvColumn(name, declaredKind(name, table, options), noValue, options));
    }
    requireKnown(options, header.names());
    CsvItems items = new CsvItems(header.dataRows(file), header, columns, table);
    try {
      items.infer(file, options);
      return items;
    } catch (IOException | SyntaxException e) {
      items.close();
      throw e;
    }
  }

  private void infer(ItemFile file, ReadingOptions options) throws IOException, SyntaxException {
    pass(
        file,
        row -> {
          for (int at = 0; at < columns.size(); at++) {
            if (!options.skipsUnnamed()) {
              requireNamed(row, at);
            }
            columns.get(at).observe(row.line(), row.cell(at));
          }
        });
    columns.forEach(column -> column.settleKind(header.delimiter()));
    ColumnNumbers.Evidence evidence =
        ColumnNumbers.Evidence.of(
            header.delimiter(),
            columns.stream()
                .filter(column -> column.kind() == Kind.NUMBER)
                .map(CsvColumn::notation)
                .toList());
    for (CsvColumn column : columns) {
      column.settleDoubts(evidence);
    }
    if (columns.stream().anyMatch(CsvColumn::mayMergeCells)) {
      RepeatedKeys values = new RepeatedKeys();
      RepeatedKeys spellings = new RepeatedKeys();
      pass(
          file,
          row -> {
            for (int at = 0; at < columns.size(); at++) {
              if (columns.get(at).mayMergeCells()) {
                columns.get(at).requireDistinct(row.line(), row.cell(at), values, spellings);
              }
            }
          });
    }
  }

  /// Visits the rows that will become items, and rewinds. A rejected row must decide nothing.
  private void pass(ItemFile file, Observer observer) throws IOException, SyntaxException {
    repeatedHeaders = 0;
    for (CsvReader.Row row = rows.next(); row != null; row = rows.next()) {
      if (isHeader(row)) {
        repeatedHeaders++;
      } else if (isItem(row)) {
        observer.observe(row);
      }
    }
    rows.close();
    rows = header.dataRows(file);
  }

  private boolean isHeader(CsvReader.Row row) {
    return CsvHeader.isRepeat(header.row().cells(), row.cells());
  }

  private boolean isItem(CsvReader.Row row) {
    for (int at = 0; at < columns.size(); at++) {
      CsvColumn column = columns.get(at);
      if (!column.accepts(row.cell(at))
          || (column.isAbsent(row.cell(at)) && keyColumns.contains(at))) {
        return false;
      }
    }
    return problem(row).isEmpty();
  }

  private void requireNamed(CsvReader.Row row, int at) throws SyntaxException {
    if (columns.get(at).name().isEmpty()
        && !row.cell(at).isBlank()
        && !header.row().cell(at).equals(CsvHeader.REASON)) {
      throw new SyntaxException(
          "line "
              + row.line()
              + ": '"
              + Cells.brief(row.cell(at))
              + "' is in column "
              + (at + 1)
              + ", which has no name; name it in the header, or pass --skip-unnamed");
    }
  }

  /// Some spreadsheets omit a row's last empty cells, so a short row is suspect only if the file
  /// ends within it.
  private String problem(CsvReader.Row row) {
    int cells = row.cells().size();
    if (!row.problem().isEmpty() || cells == columns.size()) {
      return row.problem();
    }
    String mismatch =
        "the row has "
            + cells
            + (cells == 1 ? " cell" : " cells")
            + " but the header has "
            + columns.size();
    if (cells > columns.size()) {
      return mismatch;
    }
    boolean omitsNames =
        !header.names().subList(cells, columns.size()).stream().allMatch(String::isEmpty);
    return omitsNames && !rows.isTerminated() ? mismatch + "; the file may be truncated" : "";
  }

  private static @Nullable Kind declaredKind(String name, TableShape table, ReadingOptions options)
      throws SyntaxException {
    Kind requested =
        switch (options.kinds().get(name)) {
          case null -> null;
          case "string", "text", "S" -> Kind.TEXT;
          case "number", "N" -> Kind.NUMBER;
          case "boolean", "truth", "BOOL" -> Kind.BOOLEAN;
          case "json" -> Kind.JSON;
          case "binary", "B" -> Kind.BINARY;
          case String other ->
              throw new SyntaxException(
                  "--types: '" + other + "' is not one of string, number, boolean, binary or json");
        };
    Kind effective =
        switch (table.types().get(name)) {
          case null -> requested;
          case N -> Kind.NUMBER;
          case B -> Kind.BINARY;
          default -> Kind.TEXT;
        };
    if (requested != null && requested != effective) {
      throw new SyntaxException("--types: '" + name + "' is a key attribute of type " + effective);
    }
    return effective;
  }

  private static void requireKnown(ReadingOptions options, List<String> names)
      throws SyntaxException {
    for (String name : options.kinds().keySet()) {
      if (!names.contains(name)) {
        throw new SyntaxException("--types: the file has no column '" + name + "'");
      }
    }
  }

  @Override
  public String note() {
    String delimiterName =
        switch (header.delimiter()) {
          case ';' -> "semicolons";
          case '\t' -> "tabs";
          case '|' -> "bars";
          default -> "commas";
        };
    String kinds =
        columns.stream()
            .filter(column -> column.kind() != Kind.TEXT && !column.name().isEmpty())
            .map(column -> column.name() + "=" + column.kind())
            .collect(Collectors.joining(", "));
    String hints = hints().stream().map(hint -> "; " + hint).collect(Collectors.joining());
    int above = header.rowsAbove();
    return "CSV with "
        + delimiterName
        + (header.isSpaced() ? " and spaces" : "")
        + (above == 0 ? "" : ", " + above + (above == 1 ? " row" : " rows") + " above the header")
        + (repeatedHeaders == 0
            ? ""
            : ", the header repeated in "
                + repeatedHeaders
                + (repeatedHeaders == 1 ? " row" : " rows"))
        + (kinds.isEmpty()
            ? "; all columns are strings"
            : "; " + kinds + ", all other columns are strings")
        + hints;
  }

  @Override
  public @Nullable Entry next() throws IOException, SyntaxException {
    CsvReader.Row row = rows.next();
    while (row != null && isHeader(row)) {
      row = rows.next();
    }
    if (row == null) {
      return null;
    }
    try {
      return Entry.of(row.line(), row.cells(), item(row)).withExtent(rows.extent());
    } catch (SyntaxException error) {
      return Entry.rejected(row.line(), row.cells(), error.reason()).withExtent(rows.extent());
    }
  }

  private AttributeValue.M item(CsvReader.Row row) throws SyntaxException {
    String problem = problem(row);
    if (!problem.isEmpty()) {
      throw new SyntaxException(problem);
    }
    for (int at : keyColumns) {
      if (row.cell(at).isEmpty()) {
        throw KeyText.missing(columns.get(at).name());
      }
    }
    SequencedMap<String, AttributeValue> item = new LinkedHashMap<>();
    for (int at = 0; at < columns.size(); at++) {
      CsvColumn column = columns.get(at);
      if (!column.isAbsent(row.cell(at))) {
        item.put(column.name(), column.value(row.cell(at)));
      }
    }
    return new AttributeValue.M(item);
  }

  @Override
  public Map<String, String> columnTypes() {
    Map<String, String> types = new LinkedHashMap<>();
    columns.forEach(column -> types.put(column.name(), column.kind().toString()));
    types.remove("");
    return types;
  }

  @Override
  public List<String> hints() {
    return columns.stream().map(CsvColumn::hint).filter(hint -> !hint.isEmpty()).toList();
  }

  @Override
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (int at = 0; at < columns.size(); at++) {
      CsvColumn column = columns.get(at);
      String title = header.row().cell(at);
      if (!column.name().isEmpty()) {
        warnings.addAll(column.warnings());
        if (!title.equals(column.name()) && !title.equals(CsvHeader.cell(column.name()))) {
          warnings.add("column '" + title + "' was imported as '" + column.name() + "'");
        }
      }
    }
    return warnings;
  }

  @Override
  public String rejectFileExtension() {
    return "csv";
  }

  @Override
  public String rejectFileHeader() {
    return "\uFEFF" + withReason(header.row().cells(), CsvHeader.REASON);
  }

  @Override
  public String formatRejected(Entry entry, String reason) {
    return withReason(entry.source(), "line " + entry.line() + ": " + reason);
  }

  /// The reason comes first, where a row of any length has it. It replaces an earlier reason.
  private String withReason(List<String> row, String reason) {
    List<String> cells = new ArrayList<>(row);
    int earlier = header.row().cells().indexOf(CsvHeader.REASON);
    if (earlier >= 0 && earlier < cells.size()) {
      cells.remove(earlier);
    }
    cells.addFirst(reason);
    return CsvText.row(cells, header.delimiter());
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}
