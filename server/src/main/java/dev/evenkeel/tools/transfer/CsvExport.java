package dev.evenkeel.tools.transfer;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Converts exported items to CSV. It must see them twice, because any item may introduce a new
/// column.
///
/// Strings are written as plain cells. So are numbers, Booleans, lists and maps, if their column
/// has only that type. A value that would be imported as a different type is written as DynamoDB
/// JSON, such as `{"N":"5"}`.
final class CsvExport {
  /// The byte order mark by which spreadsheets recognize UTF-8.
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final TableShape table;
  private final String keyTitle;
  private final ReentrantLock lock = new ReentrantLock();
  private final SequencedMap<String, Column> columns = new LinkedHashMap<>();

  CsvExport(TableShape table) {
    this.table = table;
    this.keyTitle = CsvHeader.cell(table.keys().getFirst());
    table.keys().forEach(key -> columns.put(key, new Column()));
  }

  /// The types of value seen in a column.
  private static final class Column {
    private boolean hasStrings;

    /// The type that all strings resemble, and the common type of all other values; null if there
    /// is none.
    private Cells.@Nullable Kind stringKind;

    private Cells.@Nullable Kind otherKind;
    private boolean hasOthers;

    void observe(AttributeValue value) {
      if (value instanceof AttributeValue.S(var text) && !text.isBlank()) {
        // An import infers the type from the other cells, so those need their mark.
        if (stringKind != Cells.Kind.TEXT && !Cells.isMarker(text.strip())) {
          Cells.Kind kind = Cells.kind(text);
          stringKind = stringKind == null || stringKind == kind ? kind : Cells.Kind.TEXT;
        }
        hasStrings = true;
      } else if (plainKind(value) != null) {
        Cells.Kind kind = plainKind(value);
        otherKind = !hasOthers || otherKind == kind ? kind : null;
        hasOthers = true;
      }
    }

    private static Cells.@Nullable Kind plainKind(AttributeValue value) {
      return switch (value) {
        case AttributeValue.N _ -> Cells.Kind.NUMBER;
        case AttributeValue.Bool _ -> Cells.Kind.BOOLEAN;
        case AttributeValue.L _, AttributeValue.M _ -> Cells.Kind.JSON;
        default -> null;
      };
    }

    AttributeValue save(String name) {
      return JsonText.object(
          "name",
          name,
          "hasStrings",
          new AttributeValue.Bool(hasStrings),
          "strings",
          stringKind == null ? "" : stringKind.name(),
          "hasOthers",
          new AttributeValue.Bool(hasOthers),
          "others",
          otherKind == null ? "" : otherKind.name());
    }

    static Column restore(Map<String, AttributeValue> saved) {
      Column column = new Column();
      column.hasStrings = Responses.isTrue(saved.get("hasStrings"));
      column.stringKind = kind(Responses.text(saved.get("strings")));
      column.hasOthers = Responses.isTrue(saved.get("hasOthers"));
      column.otherKind = kind(Responses.text(saved.get("others")));
      return column;
    }

    private static Cells.@Nullable Kind kind(String name) {
      return name.isEmpty() ? null : Cells.Kind.valueOf(name);
    }

    String cell(AttributeValue value) {
      if (value instanceof AttributeValue.S(var text) && !text.isBlank()) {
        return Cells.marked(text, stringKind != Cells.Kind.TEXT);
      }
      if (!hasStrings && otherKind != null && plainKind(value) == otherKind) {
        return plain(value);
      }
      return Cells.withType(value);
    }
  }

  private static String plain(AttributeValue value) {
    return value instanceof AttributeValue.N(var number)
        ? Numbers.text(number)
        : JsonText.text(PlainJson.of(value));
  }

  /// Returns the cell for a key attribute, whose type is known from the table's schema.
  private static String keyCell(AttributeValue value) {
    return switch (value) {
      case AttributeValue.S(var text) ->
          text.isBlank() ? Cells.withType(value) : Cells.marked(text, false);
      case AttributeValue.B(var bytes) -> JsonText.base64(bytes);
      default -> plain(value);
    };
  }

  /// Must be called for every item before the header or any row is formatted. Thread-safe.
  void observe(Map<String, AttributeValue> item) {
    lock.lock();
    try {
      item.forEach(
          (name, value) -> columns.computeIfAbsent(name, _ -> new Column()).observe(value));
    } finally {
      lock.unlock();
    }
  }

  int columns() {
    return columns.size();
  }

  /// Returns what has been observed, as JSON for [#restore]. Thread-safe.
  AttributeValue save() {
    lock.lock();
    try {
      return new AttributeValue.L(
          columns.entrySet().stream().map(each -> each.getValue().save(each.getKey())).toList());
    } finally {
      lock.unlock();
    }
  }

  void restore(@Nullable AttributeValue saved) {
    Responses.objects(saved)
        .forEach(each -> columns.put(Responses.text(each.get("name")), Column.restore(each)));
  }

  String header() {
    return BYTE_ORDER_MARK + CsvText.row(headerCells(), ',');
  }

  private List<String> headerCells() {
    return columns.keySet().stream().map(CsvHeader::cell).toList();
  }

  String row(Map<String, AttributeValue> item) {
    List<String> cells = new ArrayList<>(columns.size());
    columns.forEach((name, column) -> {
      AttributeValue value = item.get(name);
      if (value == null) {
        cells.add("");
      } else if (!table.types().containsKey(name)) {
        cells.add(column.cell(value));
      } else {
        // An item that is older than an index may hold another type in the index's key.
        cells.add(value.type() == table.types().get(name) ? keyCell(value) : Cells.withType(value));
      }
    });
    String key = columns.firstEntry().getKey();
    if (cells.getFirst().contains(keyTitle) && CsvHeader.isRepeat(headerCells(), cells)) {
      cells.set(0, Cells.withType(Objects.requireNonNull(item.get(key))));
    }
    return CsvText.row(cells, ',');
  }
}
