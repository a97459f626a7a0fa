package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
        "The attribute must be a number in Unix epoch seconds. Items that have already expired are deleted too."
      })
  private static final class Enable extends ClientCommand {
    @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
    private String table = "";

    @Parameters(index = "1", paramLabel = "ATTRIBUTE", description = "TTL attribute.")
    private String attribute = "";

    Enable(CommandContext context) {
      super(context);
    }

    @Override
    protected String table() {
      return table;
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      if (!attribute.equals(attribute(client, table))) {
        update(client, table, attribute, true);
      }
      return ExitCodes.OK;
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
