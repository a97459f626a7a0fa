package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TypedForm;
import dev.evenkeel.model.AttributeValue;
import dev.evenkeel.model.Numbers;
import dev.evenkeel.transfer.PlainForm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/// Prints items as a table on a terminal, and otherwise as JSON with one item per line.
final class ItemPrinter {
  /// The number of rows that are buffered and aligned together.
  private static final int ROWS = 200;

  @Option(
      names = "--json",
      description = "Print plain JSON, one item per line (the default if the output is not a terminal).")
  private boolean json;

  @Option(names = "--dynamodb-json", description = "Print DynamoDB JSON, with type descriptors.")
  private boolean typed;

  private final List<AttributeValue.M> waiting = new ArrayList<>();
  private List<String> columns = List.of();

  /// Formats an item as JSON: one attribute per line on a terminal, otherwise on a single line.
  ///
  /// @param keys the attributes to print first
  String text(AttributeValue.M item, List<String> keys, boolean isRead) {
    AttributeValue.M sorted = sorted(item, keys);
    AttributeValue.M shown = typed ? TypedForm.ofItem(sorted) : PlainForm.ofItem(sorted);
    if (json || !isRead || shown.values().isEmpty()) {
      return text(shown);
    }
    List<String> lines = new ArrayList<>();
    shown
        .values()
        .forEach((name, value) ->
            lines.add("  " + text(new AttributeValue.S(name)) + ": " + text(value)));
    return "{\n" + String.join(",\n", lines) + "\n}";
  }

  private static AttributeValue.M sorted(AttributeValue.M item, List<String> keys) {
    SequencedMap<String, AttributeValue> sorted = new LinkedHashMap<>();
    for (String key : keys) {
      AttributeValue value = item.values().get(key);
      if (value != null) {
        sorted.put(key, value);
      }
    }
    item.values().forEach(sorted::putIfAbsent);
    return new AttributeValue.M(sorted);
  }

  private static String text(AttributeValue value) {
    return new String(JsonText.bytes(value), UTF_8);
  }

  /// Prints or buffers the next item of a result set.
  ///
  /// @param keys the columns to print first
  void next(AttributeValue.M item, List<String> keys, boolean isRead, Consumer<String> print) {
    if (json || typed || !isRead) {
      print.accept(text(item, keys, false));
      return;
    }
    waiting.add(item);
    if (waiting.size() == ROWS) {
      flush(keys, print);
    }
  }

  /// Prints the buffered rows.
  void flush(List<String> keys, Consumer<String> print) {
    SequencedSet<String> found = new LinkedHashSet<>();
    for (String key : keys) {
      if (waiting.stream().anyMatch(item -> item.values().containsKey(key))) {
        found.add(key);
      }
    }
    waiting.forEach(item -> found.addAll(item.values().keySet()));
    TextTable table = new TextTable();
    if (!columns.equals(List.copyOf(found))) {
      columns = List.copyOf(found);
      table.add(columns);
    }
    for (AttributeValue.M item : waiting) {
      table.add(columns.stream().map(column -> cell(item, column)).toList());
    }
    waiting.clear();
    table.lines().forEach(print);
  }

  private static String cell(AttributeValue.M item, String column) {
    return switch (item.values().get(column)) {
      case null -> "";
      case AttributeValue.S(var text) -> text;
      case AttributeValue.N(var number) -> Numbers.text(number);
      case AttributeValue.B(var bytes) -> bytes.length() + " bytes";
      case AttributeValue value -> text(value);
    };
  }
}
