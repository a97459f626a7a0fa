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
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.PlainJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
      "A value is parsed as JSON or else taken as a string. Put a string in double quotes if it begins with a bracket or a brace. A name can be a path such as address.street or tags[0]. Enclose a name that contains dots or symbols in `backticks`. Exits with status 4 if the item does not exist, and 1 if it does not match --if.",
    })
public final class UpdateCommand extends ClientCommand {
  private static final String NAME = "[^.,\\[\\]=`]+";
  private static final String PATH =
      "\\s*(?:`[^`]+`|" + NAME + ")(?:\\[\\d+]|\\." + NAME + ")*\\s*";
  private static final String JSON_NUMBER = "-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?";
  private static final Pattern ASSIGNMENT = Pattern.compile("(" + PATH + ")=(.*)", Pattern.DOTALL);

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
    request.put("UpdateExpression", new AttributeValue.S(expression(shape, translator)));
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

  private String expression(TableShape shape, ConditionTranslator translator)
      throws CommandException, SyntaxException {
    StringJoiner set = new StringJoiner(", ", " SET ", "").setEmptyValue("");
    for (String each : sets) {
      set.add(String.join(" = ", operands(each, shape, translator)));
    }
    StringJoiner add = new StringJoiner(", ", " ADD ", "").setEmptyValue("");
    for (String each : additions) {
      add.add(String.join(" ", operands(each, shape, translator)));
    }
    StringJoiner remove = new StringJoiner(", ", " REMOVE ", "").setEmptyValue("");
    for (String each : removals) {
      if (!each.matches(PATH)) {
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

  /// Returns the translated path and value of `NAME=VALUE`.
  private static List<String> operands(
      String assignment, TableShape shape, ConditionTranslator translator)
      throws CommandException, SyntaxException {
    Matcher parts = ASSIGNMENT.matcher(assignment);
    if (!parts.matches()) {
      throw CommandException.usage(
          "invalid assignment '" + assignment + "'; use NAME=VALUE, such as people=231962");
    }
    String path = parts.group(1).strip();
    String text = parts.group(2);
    // These would be stored as strings, and so replace the old value by mistake.
    String quoting = ", or put the string in double quotes";
    if (!looksLikeJson(text) && text.matches("(?s).*,\\s*\\w+=.*")) {
      throw CommandException.usage(
          "ambiguous assignment '" + assignment + "'; repeat the option for each name" + quoting);
    }
    if (text.matches("\\s*" + Pattern.quote(path) + "\\s*[-+]\\s*[\\d.]+\\s*")) {
      throw CommandException.usage(
          "ambiguous assignment '" + assignment + "'; use --add to change a number" + quoting);
    }
    // Only a name in backticks can be that of an index key and also contain a dot or a bracket.
    String name = path.matches(NAME + "|`[^`]+`") ? path.replace("`", "") : "";
    AttributeValue.Type type = shape.types().get(name);
    AttributeValue value =
        type == null || looksLikeJson(text) ? value(text) : KeyArguments.value(name, type, text);
    return List.of(translator.target(path), translator.placeholder(value));
  }

  private static AttributeValue value(String text) throws SyntaxException {
    try {
      return PlainJson.value(JsonText.parse(text));
    } catch (SyntaxException error) {
      if (looksLikeJson(text) || text.strip().matches(JSON_NUMBER)) {
        // A mistyped list or map, or a number that is too precise, must not be stored as a string.
        throw error;
      }
      return new AttributeValue.S(text);
    }
  }

  private static boolean looksLikeJson(String text) {
    return text.matches("(?s)\\s*[\"{\\[].*");
  }
}
