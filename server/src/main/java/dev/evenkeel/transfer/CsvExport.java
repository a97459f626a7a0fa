package dev.evenkeel.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.client.TextFault;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Numbers;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Converts exported items to CSV. It reads them twice, because any item may introduce a new
/// column.
///
/// Strings are written as plain cells. So are numbers, Booleans, lists and maps, if their column
/// has only that type. A value that would be imported as a different type is written as DynamoDB
/// JSON, such as `{"N":"5"}`.
final class CsvExport {
  /// The byte order mark by which spreadsheets recognize UTF-8.
  private static final String MARK = "\uFEFF";

  private CsvExport() {}

  /// The types of value seen in a column.
  private static final class Column {
    private boolean hasTexts;

    /// The type that all strings resemble, and the common type of all other values; null if there
    /// is none.
    private Cells.@Nullable Kind texts;

    private Cells.@Nullable Kind others;
    private boolean hasOthers;

    void see(AttributeValue value) {
      if (value instanceof AttributeValue.S(var text) && !text.isBlank()) {
        Cells.Kind kind = Cells.kind(text);
        texts = !hasTexts || texts == kind ? kind : Cells.Kind.TEXT;
        hasTexts = true;
      } else if (plainKind(value) != null) {
        Cells.Kind kind = plainKind(value);
        others = !hasOthers || others == kind ? kind : null;
        hasOthers = true;
      }
    }

    private static Cells.@Nullable Kind plainKind(AttributeValue value) {
      return switch (value) {
        case AttributeValue.N _ -> Cells.Kind.NUMBER;
        case AttributeValue.Bool _ -> Cells.Kind.TRUTH;
        case AttributeValue.L _, AttributeValue.M _ -> Cells.Kind.JSON;
        default -> null;
      };
    }

    String cell(AttributeValue value) {
      if (value instanceof AttributeValue.S(var text) && !text.isBlank()) {
        return Cells.marked(text, texts != Cells.Kind.TEXT);
      }
      if (!hasTexts && others != null && plainKind(value) == others) {
        return plain(value);
      }
      return Cells.withType(value);
    }
  }

  private static String plain(AttributeValue value) {
    return value instanceof AttributeValue.N(var number)
        ? Numbers.text(number)
        : new String(JsonText.bytes(PlainForm.of(value)), UTF_8);
  }

  /// Returns the cell for a key attribute, whose type is known from the table's schema.
  private static String ofKey(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) ->
          text.isBlank() ? Cells.withType(value) : Cells.marked(text, false);
      case AttributeValue.B(var bytes) -> JsonText.base64(bytes);
      default -> plain(value);
    };
  }

  /// @param items a file in DynamoDB JSON, with one item per line
  static void write(Path items, TableShape table, OutputStream to) throws IOException {
    SequencedMap<String, Column> columns = new LinkedHashMap<>();
    table.keys().forEach(key -> columns.put(key, new Column()));
    try (BufferedReader lines = Files.newBufferedReader(items)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        item(line)
            .forEach((name, value) -> columns.computeIfAbsent(name, _ -> new Column()).see(value));
      }
    }
    Writer out = new BufferedWriter(new OutputStreamWriter(to, UTF_8), 1 << 16);
    out.write(MARK);
    out.write(CsvText.row(columns.keySet().stream().map(CsvHeader::cell).toList(), ','));
    try (BufferedReader lines = Files.newBufferedReader(items)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.write(CsvText.row(cells(item(line), columns, table), ','));
      }
    }
    out.flush();
  }

  private static List<String> cells(
      Map<String, AttributeValue> item, Map<String, Column> columns, TableShape table) {
    List<String> cells = new ArrayList<>(columns.size());
    columns.forEach((name, column) -> {
      AttributeValue value = item.get(name);
      if (value == null) {
        cells.add("");
      } else if (!table.types().containsKey(name)) {
        cells.add(column.cell(value));
      } else {
        // An item that is older than an index may hold another type in the index's key.
        cells.add(value.type() == table.types().get(name) ? ofKey(value) : Cells.withType(value));
      }
    });
    return cells;
  }

  private static Map<String, AttributeValue> item(String line) throws IOException {
    try {
      if (JsonText.parse(line) instanceof AttributeValue.M json
          && TypedForm.item(json) instanceof AttributeValue.M(var members)) {
        return members;
      }
    } catch (TextFault _) {
      // Falls through to the error below.
    }
    throw new IOException("the export's temporary file is corrupt");
  }
}
