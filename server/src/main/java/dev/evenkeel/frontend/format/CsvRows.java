package dev.evenkeel.frontend.format;

import dev.evenkeel.cluster.catalogue.Transfer;
import dev.evenkeel.data.codec.BinaryItem;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.KeySchema;
import dev.evenkeel.data.model.Table;
import dev.evenkeel.data.text.CsvReader;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.service.transfer.ItemFormats;
import java.io.IOException;
import java.io.Reader;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads items from CSV by the rules of AWS: a key of the table or an index has its declared type,
/// every other column is a string, and an empty cell is no attribute.
final class CsvRows {
  private final Transfer.Import source;
  private final Table table;
  private final CsvReader rows;
  private final Map<String, AttributeValue.Type> types = new HashMap<>();

  CsvRows(Transfer.Import source, Table table, Reader text) {
    this.source = source;
    this.table = table;
    this.rows = new CsvReader(text, source.delimiter(), false);
    table.definitions().forEach(key -> types.put(key.name(), key.type()));
  }

  void read(ItemFormats.Sink sink) throws IOException {
    List<String> header = source.header();
    try {
      if (!header.isEmpty()) {
        checkHeader(header);
      }
      for (CsvReader.@Nullable Row row = rows.next(); row != null; row = rows.next()) {
        if (header.isEmpty()) {
          header = cells(row);
          checkHeader(header);
        } else {
          add(header, row, sink);
        }
      }
    } catch (SyntaxException | ItemFormats.MalformedException | ApiException e) {
      sink.reject(
          rows.line(),
          String.valueOf(e.getMessage()).replaceFirst("^line \\d+: ", "")
              + "; the rest of the object was skipped");
    }
  }

  private void checkHeader(List<String> header) {
    for (KeySchema.KeyAttribute key : table.schema().keys().attributes()) {
      if (!header.contains(key.name())) {
        throw ApiException.validation(
            "the header has no column '"
                + key.name()
                + "': check the delimiter and the spelling, and remove any lines above the header; its columns are "
                + header.subList(0, Math.min(header.size(), 5)));
      }
    }
    Set<String> seen = new HashSet<>();
    for (String name : header) {
      if (!types.containsKey(name) && types.containsKey(name.strip())) {
        throw ApiException.validation(
            "the header has spaces around the key '" + name.strip() + "'");
      }
      if (!name.isEmpty() && !seen.add(name)) {
        throw ApiException.validation("the header has the column '" + name + "' twice");
      }
    }
  }

  private static List<String> cells(CsvReader.Row row) {
    if (!row.problem().isEmpty()) {
      throw ApiException.validation(row.problem());
    }
    row.cells().forEach(Utf8Text::requireValid);
    return row.cells();
  }

  private void add(List<String> header, CsvReader.Row row, ItemFormats.Sink sink)
      throws IOException {
    BinaryItem item;
    try {
      item = item(header, cells(row));
    } catch (ApiException e) {
      sink.reject(row.line(), rows.extent() + e.getMessage());
      return;
    }
    sink.accept(row.line(), item);
  }

  private BinaryItem item(List<String> header, List<String> cells) {
    if (cells.size() < header.size() && !header.get(cells.size()).isEmpty()) {
      throw ApiException.validation(
          "the row has " + cells.size() + " cells, but the header has " + header.size());
    }
    Map<String, AttributeValue> attributes = new LinkedHashMap<>();
    for (int column = 0; column < cells.size(); column++) {
      String name = column < header.size() ? header.get(column) : "";
      if (cells.get(column).isEmpty()) {
        continue;
      }
      if (name.isEmpty()) {
        throw ApiException.validation("cell " + (column + 1) + " has no column name in the header");
      }
      attributes.put(name, value(name, cells.get(column)));
    }
    return BinaryItem.of(attributes);
  }

  private AttributeValue value(String name, String cell) {
    try {
      return switch (types.getOrDefault(name, AttributeValue.Type.S)) {
        case N -> AttributeValue.N.of(cell);
        case B -> AttributeValue.B.of(Base64.getDecoder().decode(cell));
        default -> new AttributeValue.S(cell);
      };
    } catch (ApiException e) {
      throw ApiException.validation(
          "the key " + name + " is not a valid number: " + e.getMessage());
    } catch (IllegalArgumentException _) {
      throw ApiException.validation("the key " + name + " is not valid Base64");
    }
  }
}
