package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.Limits;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.DynamoJson;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel ttl`: controls a table's Time to Live (TTL).
@Command(
    name = "ttl",
    description = "Enable or disable Time to Live (TTL), or delete expired items.")
public final class TtlCommand {
  private TtlCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new TtlCommand())
        .addSubcommand(new Enable(context))
        .addSubcommand(new Disable(context))
        .addSubcommand(new Sweep(context));
  }

  /// Returns the table's TTL attribute, or null if TTL is off.
  static @Nullable String attribute(DynamoClient client, String table)
      throws ClientException, InterruptedException {
    Map<String, AttributeValue> ttl =
        Responses.members(
            client
                .call("DescribeTimeToLive", JsonText.object("TableName", table).values())
                .get("TimeToLiveDescription"));
    return Responses.text(ttl.get("TimeToLiveStatus")).startsWith("ENABL")
        ? Responses.text(ttl.get("AttributeName"))
        : null;
  }

  private static void update(DynamoClient client, String table, String attribute, boolean isEnabled)
      throws ClientException, InterruptedException {
    AttributeValue ttl = JsonText.object("Enabled", isEnabled, "AttributeName", attribute);
    client.callOnce(
        "UpdateTimeToLive",
        JsonText.object("TableName", table, "TimeToLiveSpecification", ttl).values());
  }

  @Command(
      name = "enable",
      description = "Delete each item once the time in an attribute has passed.",
      footer = {
        "",
        "  evenkeel ttl enable sessions expires",
        "",
        "The attribute must be a number in Unix epoch seconds. Items that have already expired are deleted too, so the command asks first if it finds any among the first 1,000."
      })
  private static final class Enable extends ClientCommand {
    private static final int SAMPLE_ITEMS = 1_000;

    @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
    private String table = "";

    @Parameters(index = "1", paramLabel = "ATTRIBUTE", description = "TTL attribute.")
    private String attribute = "";

    @Option(
        names = "--yes",
        description = "Confirm the deletion of items that have already expired.")
    private boolean isConfirmed;

    Enable(CommandContext context) {
      super(context);
    }

    @Override
    protected String table() {
      return table;
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      if (!attribute.equals(attribute(client, table))) {
        // A wrong attribute, such as a creation time, would empty the table within seconds.
        long expired = isConfirmed ? 0 : countExpired(client);
        if (expired > 0) {
          context()
              .confirmDeletion(
                  "the items of "
                      + table
                      + " whose "
                      + attribute
                      + " is in the past (at least "
                      + expired
                      + ")");
        }
        update(client, table, attribute, true);
      }
      return ExitCodes.OK;
    }

    private long countExpired(DynamoClient client) throws ClientException, InterruptedException {
      long now = Instant.now().getEpochSecond();
      AttributeValue.M range =
          JsonText.object(":from", now - Limits.EXPIRY_AGE_SECONDS_MAX, ":to", now);
      AttributeValue.M scan =
          JsonText.object(
              "TableName",
              table,
              "Select",
              "COUNT",
              "Limit",
              SAMPLE_ITEMS,
              "FilterExpression",
              "#expiry BETWEEN :from AND :to",
              "ExpressionAttributeNames",
              JsonText.object("#expiry", attribute),
              "ExpressionAttributeValues",
              DynamoJson.ofItem(range));
      return Responses.number(client.call("Scan", scan.values()).get("Count"));
    }
  }

  @Command(name = "disable", description = "Stop deleting expired items.")
  private static final class Disable extends ClientCommand {
    @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
    private String table = "";

    Disable(CommandContext context) {
      super(context);
    }

    @Override
    protected String table() {
      return table;
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      String attribute = attribute(client, table);
      if (attribute != null) {
        update(client, table, attribute, false);
      }
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "sweep",
      description = {
        "Delete all expired items of a table and print their count as JSON.",
        "Items already deleted by the automatic sweep, which runs twice per second, are not counted.",
        "Not available on a node that has access keys."
      })
  private static final class Sweep implements Callable<Integer> {
    /// Allows time to read all of a large table.
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final CommandContext context;

    @Parameters(paramLabel = "TABLE", description = "Table name.")
    private @Nullable String table;

    @Mixin private ServerOptions server = new ServerOptions();

    Sweep(CommandContext context) {
      this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
      if (table == null || !TableSchema.isName(table)) {
        throw ClientCommand.invalidTableName(table);
      }
      context
          .out()
          .print(
              server.statusClient(context.variables()).post("/ttl/sweep?table=" + table, TIMEOUT));
      context.out().flush();
      return ExitCodes.OK;
    }
  }
}
