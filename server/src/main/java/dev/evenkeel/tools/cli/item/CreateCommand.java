package dev.evenkeel.tools.cli.item;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel create`: creates a table and waits until it is active.
@Command(
    name = "create",
    description = "Create an on-demand table and wait until it is active.",
    footer = {
      "",
      "  evenkeel create places country city",
      "  evenkeel create measurements sensor time:N",
      "  evenkeel create places country city --index by_size=country,people:N",
      "  evenkeel create notes id --stream --vector near=embedding:384",
      "",
      "Keys are strings by default. Use NAME:N for a number or NAME:B for binary.",
    })
public final class CreateCommand extends ClientCommand {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(100));

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Parameters(index = "1", paramLabel = "KEY", description = "Partition key attribute.")
  private String partition = "";

  @Parameters(index = "2", arity = "0..1", paramLabel = "SORT", description = "Sort key attribute.")
  private @Nullable String sort;

  @Option(
      names = "--index",
      paramLabel = "NAME=KEY[,SORT]",
      description = "Add a global secondary index that projects all attributes. Repeatable.")
  private List<String> indexes = List.of();

  @Option(
      names = "--vector",
      paramLabel = "NAME=ATTRIBUTE:N[:FUNCTION]",
      description =
          "Add a vector index with N dimensions that projects all attributes. The function is cosine (default), euclidean or dot_product. Repeatable.")
  private List<String> vectors = List.of();

  @Option(names = "--stream", description = "Enable a stream with new and old images.")
  private boolean hasStream;

  private final Map<String, String> types = new LinkedHashMap<>();

  public CreateCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    if (hasStream && sort != null && sort.matches("(?i)(new|old|new.and.old).images?|keys.only")) {
      throw CommandException.usage(
          "--stream takes no value, so '" + sort + "' would be the sort key; remove it");
    }
    Map<String, AttributeValue> request = new LinkedHashMap<>();
    request.put("TableName", new AttributeValue.S(table));
    request.put("BillingMode", new AttributeValue.S("PAY_PER_REQUEST"));
    request.put("KeySchema", keys(sort == null ? partition : partition + "," + sort));
    List<AttributeValue> global = new ArrayList<>();
    for (String index : indexes) {
      global.add(index(index));
    }
    if (!global.isEmpty()) {
      request.put("GlobalSecondaryIndexes", new AttributeValue.L(global));
    }
    List<AttributeValue> searchable = new ArrayList<>();
    for (String vector : vectors) {
      searchable.add(vectorIndex(vector));
    }
    if (!searchable.isEmpty()) {
      request.put("VectorIndexes", new AttributeValue.L(searchable));
    }
    if (hasStream) {
      request.put(
          "StreamSpecification",
          object("StreamEnabled", true, "StreamViewType", "NEW_AND_OLD_IMAGES"));
    }
    List<AttributeValue> definitions = new ArrayList<>();
    types.forEach(
        (name, type) -> definitions.add(object("AttributeName", name, "AttributeType", type)));
    request.put("AttributeDefinitions", new AttributeValue.L(definitions));
    client.callOnce("CreateTable", request);
    TIMING.await(
        () -> Optional.of(TableShape.describe(client, table).status()).filter("ACTIVE"::equals));
    return ExitCodes.OK;
  }

  private AttributeValue index(String text) throws CommandException {
    int equals = text.indexOf('=');
    if (equals < 1) {
      throw CommandException.usage(
          "--index: invalid index '"
              + text
              + "'; use NAME=KEY[,SORT], such as by_size=country,people:N");
    }
    return AttributeValue.M.of(
        Map.of(
            "IndexName", new AttributeValue.S(text.substring(0, equals)),
            "KeySchema", keys(text.substring(equals + 1)),
            "Projection",
                AttributeValue.M.of(Map.of("ProjectionType", new AttributeValue.S("ALL")))));
  }

  private AttributeValue keys(String text) throws CommandException {
    String[] keys = text.split(", *", -1);
    if (keys.length > 2) {
      throw CommandException.usage(
          "invalid keys '" + text + "'; name a partition key and at most one sort key");
    }
    List<AttributeValue> schema = new ArrayList<>();
    for (String key : keys) {
      int colon = key.lastIndexOf(':');
      String name = colon < 0 ? key : key.substring(0, colon);
      String type = colon < 0 ? "S" : key.substring(colon + 1).toUpperCase(Locale.ROOT);
      if (name.isEmpty() || !List.of("S", "N", "B").contains(type)) {
        throw CommandException.usage(
            "invalid key '" + key + "'; use NAME[:TYPE], such as city, people:N or photo:B");
      }
      String other = types.putIfAbsent(name, type);
      if (other != null && colon >= 0 && !other.equals(type)) {
        throw CommandException.usage("'" + name + "' cannot be both " + other + " and " + type);
      }
      schema.add(object("AttributeName", name, "KeyType", schema.isEmpty() ? "HASH" : "RANGE"));
    }
    return new AttributeValue.L(schema);
  }

  private static AttributeValue vectorIndex(String text) throws CommandException {
    Matcher parts =
        Pattern.compile("(?i)([^=]+)=(.+):(\\d{1,9})(?::(cosine|euclidean|dot_product))?")
            .matcher(text);
    if (!parts.matches()) {
      throw CommandException.usage(
          "--vector: invalid index '"
              + text
              + "'; use NAME=ATTRIBUTE:N[:FUNCTION], such as near=embedding:384:cosine");
    }
    return object(
        "IndexName",
        parts.group(1),
        "VectorAttribute",
        object("AttributeName", parts.group(2)),
        "Dimensions",
        Integer.parseInt(parts.group(3)),
        "DistanceFunction",
        Objects.requireNonNullElse(parts.group(4), "cosine").toUpperCase(Locale.ROOT),
        "Projection",
        object("ProjectionType", "ALL"));
  }
}
