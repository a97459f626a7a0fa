package dev.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.client.Answers;
import dev.evenkeel.client.CallFailure;
import dev.evenkeel.client.DynamoClient;
import dev.evenkeel.client.JsonText;
import dev.evenkeel.client.TableShape;
import dev.evenkeel.model.AttributeValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel tables`: lists tables, or describes one.
@Command(
    name = "tables",
    description = "List all tables, or describe one.",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    footer = {
      "",
      "  evenkeel tables",
      "  evenkeel tables places",
      "",
      "On AWS, item counts and sizes are updated only about every six hours.",
    })
final class TablesCommand extends TableTask {

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TABLE",
      description = "Table to describe.")
  private @Nullable String table;

  @Option(names = "--json", description = "Print the DescribeTable output as JSON, one table per line.")
  private boolean json;

  TablesCommand(Surroundings surroundings) {
    super(surroundings);
  }

  @Override
  @Nullable String table() {
    return table;
  }

  @Override
  int run(DynamoClient client) throws CallFailure, InterruptedException {
    TextTable list = new TextTable();
    list.add(List.of("TABLE", "KEY", "ITEMS", "SIZE", "STATUS"));
    List<String> names = table == null ? names(client) : List.of(table);
    for (String name : names) {
      AttributeValue description =
          client
              .call("DescribeTable", Map.of("TableName", new AttributeValue.S(name)))
              .getOrDefault("Table", AttributeValue.Null.INSTANCE);
      TableShape shape = TableShape.of(Answers.members(description));
      if (json) {
        print(new String(JsonText.bytes(description), UTF_8));
      } else if (table != null) {
        describe(shape).lines().forEach(this::print);
      } else {
        list.add(
            List.of(
                name,
                key(shape, shape.keys()),
                Long.toString(shape.items()),
                ByteSizes.format(shape.bytes()),
                shape.status()));
      }
    }
    if (!json && table == null) {
      if (names.isEmpty()) {
        print("There are no tables yet. See 'evenkeel create --help' to create one.");
      } else {
        list.lines().forEach(this::print);
      }
    }
    return ExitCodes.DONE;
  }

  private static TextTable describe(TableShape shape) {
    TextTable lines = new TextTable();
    lines.add(List.of("table", shape.name()));
    lines.add(List.of("status", shape.status()));
    lines.add(List.of("key", key(shape, shape.keys())));
    lines.add(List.of("items", Long.toString(shape.items())));
    lines.add(List.of("size", ByteSizes.format(shape.bytes())));
    shape.indexes().forEach((name, keys) -> lines.add(List.of("index", name, key(shape, keys))));
    return lines;
  }

  /// Formats a key schema in the syntax that `create` accepts.
  private static String key(TableShape shape, List<String> names) {
    return String.join(
        " ",
        names.stream()
            .map(name ->
                shape.types().get(name) == AttributeValue.Type.S
                    ? name
                    : name + ":" + shape.types().get(name))
            .toList());
  }
}
