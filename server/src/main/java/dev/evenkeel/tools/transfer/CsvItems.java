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
  private final CsvReader rows;
  private final CsvHeader header;
  private final List<CsvColumn> columns;
  private final TypeConversions conversions = new TypeConversions();

  /// The line of the first data row that equals the header, or 0.
  private long repeatedHeaderLine;

  /// The line of the first row with fewer cells than the header, or 0. The file may be truncated.
  private long shortRowLine;

  private CsvItems(CsvReader rows, CsvHeader header, List<CsvColumn> columns) {
    this.rows = rows;
    this.header = header;
    this.columns = columns;
  }

  /// Opens the file, first reading it once to infer the column types.
  ///
  /// @throws SyntaxException if a column is ambiguous
  static CsvItems open(ItemFile file, CsvHeader header, TableShape table, ReadingOptions options)
      throws IOException, SyntaxException {
    List<CsvColumn> columns = new ArrayList<>();
    for (String name : header.names()) {
      columns.add(new CsvColumn(name, declaredKind(name, table, options), options));
    }
    requireKnown(options, header.names());
    try (CsvReader first = header.dataRows(file)) {
      for (CsvReader.Row row = first.next(); row != null; row = first.next()) {
        for (int at = 0; at < columns.size(); at++) {
          columns.get(at).observe(row.line(), row.cell(at), header.delimiter() == ';');
        }
      }
    }
    for (CsvColumn column : columns) {
      column.validate();
    }
    return new CsvItems(header.dataRows(file), header, columns);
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
        + (kinds.isEmpty()
            ? "; all columns are strings"
            : "; " + kinds + ", all other columns are strings")
        + hints;
  }

  @Override
  public @Nullable Entry next() throws IOException, SyntaxException {
    CsvReader.Row row = rows.next();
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
    if (!row.problem().isEmpty()) {
      throw new SyntaxException(row.problem());
    }
    if (row.cells().size() > columns.size()) {
      throw new SyntaxException(
          "the row has " + row.cells().size() + " cells but the header has " + columns.size());
    }
    if (shortRowLine == 0 && row.cells().size() < columns.size()) {
      shortRowLine = row.line();
    }
    if (repeatedHeaderLine == 0 && repeatsHeader(row)) {
      repeatedHeaderLine = row.line();
    }
    SequencedMap<String, AttributeValue> item = new LinkedHashMap<>();
    for (int at = 0; at < columns.size(); at++) {
      CsvColumn column = columns.get(at);
      if (!row.cell(at).isEmpty() && !column.name().isEmpty()) {
        item.put(column.name(), column.value(row.line(), row.cell(at), conversions));
      }
    }
    return new AttributeValue.M(item);
  }

  /// In concatenated files, a byte order mark may precede the first cell.
  private boolean repeatsHeader(CsvReader.Row row) {
    List<String> expected = header.row().cells();
    return row.cell(0).replace("\uFEFF", "").equals(expected.getFirst())
        && row.cells().subList(1, row.cells().size()).equals(expected.subList(1, expected.size()));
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
    List<String> warnings = new ArrayList<>(conversions.warnings());
    for (int at = 0; at < columns.size(); at++) {
      CsvColumn column = columns.get(at);
      String title = header.row().cell(at);
      if (!column.name().isEmpty()) {
        warnings.addAll(column.warnings());
        if (!title.equals(column.name()) && !title.equals(CsvHeader.cell(column.name()))) {
          warnings.add("column '" + title + "' was imported as '" + column.name() + "'");
        }
      } else if (column.hasValues() && !title.equals(CsvHeader.REASON)) {
        warnings.add("column " + (at + 1) + " has no name, so its values were not imported");
      }
    }
    if (shortRowLine > 0) {
      warnings.add("line " + shortRowLine + " is the first with fewer cells than the header");
    }
    if (repeatedHeaderLine > 0) {
      warnings.add("line " + repeatedHeaderLine + " repeats the header and was read as an item");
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
