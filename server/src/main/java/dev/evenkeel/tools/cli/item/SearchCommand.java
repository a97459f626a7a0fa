package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.text.SyntaxException;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ItemPrinter;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.client.TableShape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel search`: finds the items nearest to a vector.
@Command(
    name = "search",
    description = "Find the items of a vector index that are nearest to a vector.",
    footer = {
      "",
      "  evenkeel search products '[0.1, 0.9, 0.3]'",
      "  evenkeel search products - --where 'shop = porto and price < 20' < embedding.json",
      "",
      "Each result has a score and an item. For COSINE and EUCLIDEAN, a lower score is nearer. For DOT_PRODUCT, a higher one is.",
    })
public final class SearchCommand extends ClientCommand {
  private static final List<String> COLUMNS = List.of("score", "item");

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(
      index = "1",
      paramLabel = "VECTOR",
      description = "JSON array of numbers, or - to read it from standard input.")
  private String vector = "";

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Vector index. Required if the table has several.")
  private @Nullable String index;

  @Option(
      names = "--where",
      paramLabel = "CONDITION",
      description = "Condition on the attributes of the index's search schema.")
  private @Nullable String condition;

  @Option(
      names = "--select",
      paramLabel = "NAMES",
      split = ",",
      description = "Show only these attributes. By default, all but the vector are shown.")
  private List<String> selected = List.of();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show N items, up to 100 (default: 10).")
  private int limit = 10;

  @Mixin private ItemPrinter printer = new ItemPrinter();

  public SearchCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, SyntaxException, CommandException, InterruptedException {
    if (limit < 1 || limit > Limits.SEARCH_RESULTS_MAX) {
      throw CommandException.usage("--limit must be between 1 and " + Limits.SEARCH_RESULTS_MAX);
    }
    AttributeValue numbers = numbers();
    Map<String, AttributeValue> described =
        Responses.members(
            client
                .call("DescribeTable", JsonText.object("TableName", table).values())
                .get("Table"));
    Map<String, AttributeValue> chosen = index(described);
    Map<String, AttributeValue> request =
        new LinkedHashMap<>(
            JsonText.object("TableName", table, "IndexName", name(chosen), "TopK", limit).values());
    request.put("SearchVector", numbers);
    ConditionTranslator conditions = new ConditionTranslator(TableShape.of(described).types());
    if (condition != null) {
      request.put("SearchConditionExpression", conditions.expression(condition, true));
    }
    if (!selected.isEmpty()) {
      request.put("ProjectionExpression", conditions.projection(selected));
    }
    conditions.addTo(request);
    try {
      print(client.call("SearchVectors", request));
    } catch (ClientException failure) {
      throw failure.code().equals("ValidationException")
          ? new ClientException(
              failure.code(),
              conditions
                  .withoutPlaceholders(failure.reason())
                  .replace("SearchConditionExpression", "--where"))
          : failure;
    }
    return ExitCodes.OK;
  }

  private AttributeValue numbers() throws SyntaxException, CommandException {
    List<AttributeValue> given =
        Responses.elements(JsonText.parse(PutCommand.argument(vector, context())));
    if (given.isEmpty() || !given.stream().allMatch(AttributeValue.N.class::isInstance)) {
      throw CommandException.usage(
          "the vector must be a JSON array of numbers, such as [0.1, 0.9]");
    }
    return Objects.requireNonNull(
        Responses.members(DynamoJson.of(new AttributeValue.L(given))).get("L"));
  }

  private Map<String, AttributeValue> index(Map<String, AttributeValue> described)
      throws CommandException {
    List<Map<String, AttributeValue>> all = Responses.objects(described.get("VectorIndexes"));
    List<Map<String, AttributeValue>> matching =
        all.stream().filter(each -> index == null || name(each).equals(index)).toList();
    if (all.isEmpty()) {
      throw CommandException.failure("table '" + table + "' has no vector index");
    }
    if (matching.size() != 1) {
      throw CommandException.usage(
          "--index must be one of: "
              + all.stream().map(SearchCommand::name).collect(Collectors.joining(", ")));
    }
    return matching.getFirst();
  }

  private static String name(Map<String, AttributeValue> index) {
    return Responses.text(index.get("IndexName"));
  }

  private void print(Map<String, AttributeValue> response) throws ClientException {
    for (Map<String, AttributeValue> result : Responses.objects(response.get("SearchResults"))) {
      printer.next(
          JsonText.object(
              "score",
              Objects.requireNonNull(result.get("Score")),
              "item",
              Responses.item(Objects.requireNonNull(result.get("Item")))),
          COLUMNS,
          context().isOutTerminal(),
          this::print);
    }
    printer.flush(COLUMNS, this::print);
  }
}
