package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ByteSizes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.LinkedHashMap;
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
    footer = {
      "",
      "  evenkeel tables",
      "  evenkeel tables places",
      "",
      "On AWS, item counts and sizes are updated only about every six hours.",
    })
public final class TablesCommand extends ClientCommand {

  @Parameters(index = "0", arity = "0..1", paramLabel = "TABLE", description = "Table to describe.")
  private @Nullable String table;

  @Option(
      names = "--json",
      description = "Print the DescribeTable output as JSON, one table per line.")
  private boolean json;

  public TablesCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected @Nullable String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    TextTable list = new TextTable();
    list.add(List.of("TABLE", "KEY", "ITEMS", "SIZE", "STATUS"));
    List<String> names = table == null ? listTables(client) : List.of(table);
    for (String name : names) {
      AttributeValue description =
          client
              .call("DescribeTable", Map.of("TableName", new AttributeValue.S(name)))
              .getOrDefault("Table", AttributeValue.Null.INSTANCE);
      TableShape shape = TableShape.of(Responses.members(description));
      if (json) {
        print(JsonText.text(description));
      } else if (table != null) {
        describe(client, name, shape, description).lines().forEach(this::print);
      } else {
        list.add(
            List.of(
                name,
                formatKey(shape, shape.keys()),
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
    return ExitCodes.OK;
  }

  private static TextTable describe(
      DynamoClient client, String name, TableShape shape, AttributeValue description)
      throws ClientException, InterruptedException {
    // A truncated name or ARN could not be copied.
    TextTable lines = new TextTable(Integer.MAX_VALUE);
    lines.add(List.of("table", shape.name()));
    lines.add(List.of("status", shape.status()));
    lines.add(List.of("key", formatKey(shape, shape.keys())));
    lines.add(List.of("items", Long.toString(shape.items())));
    lines.add(List.of("size", ByteSizes.format(shape.bytes())));
    Map<String, AttributeValue> members = Responses.members(description);
    Map<String, AttributeValue> stream = Responses.members(members.get("StreamSpecification"));
    if (Responses.isTrue(stream.get("StreamEnabled"))) {
      lines.add(
          List.of(
              "stream",
              Responses.text(stream.get("StreamViewType")),
              Responses.text(members.get("LatestStreamArn"))));
    } else {
      lines.add(List.of("stream", "off"));
    }
    lines.add(List.of("ttl", timeToLive(client, name)));
    if (Responses.isTrue(members.get("DeletionProtectionEnabled"))) {
      lines.add(List.of("delete", "protected"));
    }
    Map<String, String> indexes = new LinkedHashMap<>();
    shape.indexes().forEach((index, keys) -> indexes.put(index, formatKey(shape, keys)));
    for (Map<String, AttributeValue> index :
        Responses.objects(Responses.members(description).get("VectorIndexes"))) {
      indexes.put(
          Responses.text(index.get("IndexName")),
          String.format(
              Locale.ROOT,
              "vector %s, %d dimensions, %s",
              Responses.text(Responses.members(index.get("VectorAttribute")).get("AttributeName")),
              Responses.number(index.get("Dimensions")),
              Responses.text(index.get("DistanceFunction"))));
    }
    indexes.forEach((index, text) -> lines.add(List.of("index", index, text)));
    return lines;
  }

  /// Returns the TTL attribute, or `off`.
  private static String timeToLive(DynamoClient client, String table)
      throws ClientException, InterruptedException {
    try {
      String attribute = TtlCommand.attribute(client, table);
      return attribute == null ? "off" : attribute;
    } catch (ClientException failure) {
      if (failure.isServerFailure()) {
        throw failure;
      }
      // DescribeTimeToLive needs its own permission, and fails while AWS creates the table.
      return "unknown";
    }
  }

  /// Formats a key schema in the syntax that `create` accepts.
  private static String formatKey(TableShape shape, List<String> names) {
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
