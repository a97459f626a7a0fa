package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ItemPrinter;
import dev.evenkeel.tools.cli.shell.KeyArguments;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel update`: changes some attributes of an item.
@Command(
    name = "update",
    description = "Change attributes of an existing item, and print the result.",
    footer = {
      "",
      "  evenkeel update places PT Porto --set river=Douro --remove tags",
      "  evenkeel update places PT Porto --add people=1 --if 'people < 300000'",
      "  evenkeel update places PT Porto --set 'zip=\"4000\"' --set '`a.b`=[1,2]'",
      "  evenkeel update places PT Porto --add 'tags={\"SS\":[\"old\"]}'",
      "",
      "An existing attribute keeps its type. To change the type, put a string in double quotes, or write JSON such as {\"N\":\"5\"}. The value of a new attribute is parsed as JSON, or else taken as a string. A name can be a path such as address.street or tags[0]. Enclose a name that contains dots or symbols in `backticks`. Exits with status 4 if the item does not exist, and 1 if it does not match --if.",
    })
public final class UpdateCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "KEY",
      description = "Key values, partition key first, or the whole key as JSON.")
  private List<String> key = List.of();

  @Option(names = "--set", paramLabel = "NAME=VALUE", description = "Set an attribute. Repeatable.")
  private List<String> sets = List.of();

  @Option(
      names = "--add",
      paramLabel = "NAME=VALUE",
      description = "Add to a number, or add elements to a set. Repeatable.")
  private List<String> additions = List.of();

  @Option(names = "--remove", paramLabel = "NAME", description = "Remove an attribute. Repeatable.")
  private List<String> removals = List.of();

  @Option(
      names = "--if",
      paramLabel = "CONDITION",
      description = "Update the item only if it matches this condition, written like a filter.")
  private @Nullable String condition;

  @Mixin private ItemPrinter printer = new ItemPrinter();

  public UpdateCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    TableShape shape = TableShape.describe(client, table);
    if (key.size() > shape.keys().size() && key.getLast().contains("=")) {
      throw CommandException.usage("put --set or --add before '" + key.getLast() + "'");
    }
    ConditionTranslator translator = new ConditionTranslator(shape.types());
    Map<String, AttributeValue> item =
        Map.of(
            "TableName",
            new AttributeValue.S(table),
            "Key",
            DynamoJson.ofItem(KeyArguments.key(shape, key)));
    Map<String, AttributeValue> request = new LinkedHashMap<>(item);
    request.put(
        "UpdateExpression", new AttributeValue.S(expression(shape, translator, client, item)));
    // Without this condition, a mistyped key would create an item.
    // DynamoDB rejects redundant parentheses, so the pair around --if gets a second operand.
    String exists = "attribute_exists(" + translator.name(shape.keys().getFirst()) + ")";
    request.put(
        "ConditionExpression",
        new AttributeValue.S(
            condition == null
                ? exists
                : exists
                    + " AND ("
                    + exists
                    + " AND "
                    + translator.expression(condition, false).value()
                    + ")"));
    request.put("ReturnValues", new AttributeValue.S("ALL_NEW"));
    translator.addTo(request);
    try {
      // A retry of --add could add twice.
      AttributeValue updated =
          client
              .callOnce("UpdateItem", request)
              .getOrDefault("Attributes", AttributeValue.Null.INSTANCE);
      print(printer.text(Responses.item(updated), shape.keys(), context().isOutTerminal()));
      return ExitCodes.OK;
    } catch (ClientException failure) {
      if (failure.code().equals("ConditionalCheckFailedException")) {
        throw condition != null && exists(client, item)
            ? CommandException.failure("the item does not match the condition, and is unchanged")
            : CommandException.withExitCode(ExitCodes.NOT_FOUND, "item not found in " + table);
      }
      String doubt =
          failure.isServerFailure() && failure.wasSent()
              ? "; the update may have been applied"
              : "";
      throw new ClientException(
          failure.code(), translator.withoutPlaceholders(failure.reason()) + doubt);
    }
  }

  private static boolean exists(DynamoClient client, Map<String, AttributeValue> item)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> request = new LinkedHashMap<>(item);
    request.put("ConsistentRead", new AttributeValue.Bool(true));
    return client.call("GetItem", request).containsKey("Item");
  }

  /// Returns the type of the attribute at a path, or null if the item has none.
  private static AttributeValue.@Nullable Type currentType(
      DynamoClient client, Map<String, AttributeValue> item, String path)
      throws ClientException, InterruptedException {
    ConditionTranslator translator = new ConditionTranslator(Map.of());
    String projection = translator.target(path);
    Map<String, AttributeValue> request = new LinkedHashMap<>(item);
    request.put("ConsistentRead", new AttributeValue.Bool(true));
    request.put("ProjectionExpression", new AttributeValue.S(projection));
    translator.addTo(request);
    AttributeValue found = client.call("GetItem", request).get("Item");
    AttributeValue value = found == null ? null : Responses.item(found);
    // The projection has one member or element at each level.
    for (String _ : projection.split("[.\\[]", -1)) {
      value =
          Stream.concat(
                  Responses.members(value).values().stream(), Responses.elements(value).stream())
              .findFirst()
              .orElse(null);
    }
    return value == null ? null : value.type();
  }

  private String expression(
      TableShape shape,
      ConditionTranslator translator,
      DynamoClient client,
      Map<String, AttributeValue> item)
      throws CommandException, SyntaxException, ClientException, InterruptedException {
    StringJoiner set = new StringJoiner(", ", " SET ", "").setEmptyValue("");
    for (String each : sets) {
      Assignment assignment = Assignment.parse(each);
      AttributeValue value = assignment.value(shape, currentType(client, item, assignment.path()));
      set.add(translator.target(assignment.path()) + " = " + translator.placeholder(value));
    }
    StringJoiner add = new StringJoiner(", ", " ADD ", "").setEmptyValue("");
    for (String each : additions) {
      Assignment assignment = Assignment.parse(each);
      add.add(
          translator.target(assignment.path())
              + " "
              + translator.placeholder(assignment.value(shape, null)));
    }
    StringJoiner remove = new StringJoiner(", ", " REMOVE ", "").setEmptyValue("");
    for (String each : removals) {
      if (!each.matches(Assignment.PATH)) {
        throw CommandException.usage(
            "invalid name '"
                + each
                + "'; repeat --remove for each name, and enclose a name that contains symbols in `backticks`");
      }
      remove.add(translator.target(each));
    }
    String expression = (set.toString() + add + remove).strip();
    if (expression.isEmpty()) {
      throw CommandException.usage("nothing to update; pass --set, --add or --remove");
    }
    return expression;
  }
}
