package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Numbers;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.transfer.PlainJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/// Prints items as a table on a terminal, and otherwise as JSON with one item per line.
public final class ItemPrinter {
  /// The number of rows that are buffered and aligned together.
  private static final int ROWS = 200;

  @Option(
      names = "--json",
      description =
          "Print plain JSON, one item per line (the default if the output is not a terminal).")
  private boolean json;

  @Option(names = "--dynamodb-json", description = "Print DynamoDB JSON, with type descriptors.")
  private boolean typed;

  private final List<AttributeValue.M> buffered = new ArrayList<>();
  private List<String> columns = List.of();

  /// Formats an item as JSON: one attribute per line on a terminal, otherwise on a single line.
  ///
  /// @param keys the attributes to print first
  public String text(AttributeValue.M item, List<String> keys, boolean isTerminal) {
    AttributeValue.M sorted = sorted(item, keys);
    AttributeValue.M shown = typed ? DynamoJson.ofItem(sorted) : PlainJson.ofItem(sorted);
    if (json || !isTerminal || shown.values().isEmpty()) {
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
    return JsonText.text(value);
  }

  /// Prints or buffers the next item of a result set.
  ///
  /// @param keys the columns to print first
  public void next(
      AttributeValue.M item, List<String> keys, boolean isTerminal, Consumer<String> print) {
    if (json || typed || !isTerminal) {
      print.accept(text(item, keys, false));
      return;
    }
    buffered.add(item);
    if (buffered.size() == ROWS) {
      flush(keys, print);
    }
  }

  /// Prints the buffered rows.
  public void flush(List<String> keys, Consumer<String> print) {
    SequencedSet<String> found = new LinkedHashSet<>();
    for (String key : keys) {
      if (buffered.stream().anyMatch(item -> item.values().containsKey(key))) {
        found.add(key);
      }
    }
    buffered.forEach(item -> found.addAll(item.values().keySet()));
    TextTable table = new TextTable();
    if (!columns.equals(List.copyOf(found))) {
      columns = List.copyOf(found);
      table.add(columns);
    }
    for (AttributeValue.M item : buffered) {
      table.add(columns.stream().map(column -> cell(item, column)).toList());
    }
    buffered.clear();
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
