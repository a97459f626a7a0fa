package dev.evenkeel.tools.cli.admin;

import static dev.evenkeel.tools.client.JsonText.object;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel trigger`: lists, adds, enables, disables and removes event source mappings.
@Command(
    name = "trigger",
    description = "Show the triggers that call functions with stream records, with their lag.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {"", "The exit status is 1 if a trigger is failing or stalled."})
public final class TriggerCommand extends ClientCommand {
  private static final String LAMBDA = "AWSLambda_20150331.";
  private static final int ID_CHARS = 8;

  @Option(names = "--table", paramLabel = "NAME", description = "Show only this table's triggers.")
  private @Nullable String table;

  @Option(names = "--json", description = "Print the result as a JSON object.")
  private boolean json;

  private TriggerCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new TriggerCommand(context))
        .addSubcommand(new Add(context))
        .addSubcommand(new Enable(context))
        .addSubcommand(new Disable(context))
        .addSubcommand(new Remove(context));
  }

  /// One trigger of DescribeTriggers.
  private record Listed(
      String uuid,
      String table,
      String function,
      String state,
      long lagMillis,
      long discarded,
      boolean failing,
      @Nullable String problem,
      @Nullable String lastError,
      @Nullable String lastErrorTime) {
    List<String> row() {
      String lag =
          state.equals("Enabled") ? String.format(Locale.ROOT, "%.1f s", lagMillis / 1e3) : "-";
      return List.of(
          uuid.substring(0, ID_CHARS), table, function, state, lag, Long.toString(discarded));
    }

    /// Returns the lines that are too long for the table.
    List<String> notes() {
      String id = uuid.substring(0, ID_CHARS);
      List<String> notes = new ArrayList<>();
      if (lastError != null) {
        String when = isFailing() ? " is failing" : " last failed at " + lastErrorTime;
        notes.add(id + when + ": " + lastError);
      }
      if (problem != null) {
        notes.add(id + ": " + problem);
      }
      return notes;
    }

    boolean isFailing() {
      return failing && state.equals("Enabled");
    }

    boolean needsAttention() {
      return isFailing() || problem != null;
    }
  }

  private static Fields describe(DynamoClient client, @Nullable String table)
      throws ClientException, InterruptedException {
    AttributeValue.M request = table == null ? object() : object("TableName", table);
    return new Fields(
        "DescribeTriggers", client.call(DynamoClient.ADMIN + "DescribeTriggers", request.values()));
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Fields response = describe(client, table);
    List<Listed> triggers = response.list("triggers", each -> each.as(Listed.class));
    if (json) {
      print(JsonText.text(response.json()));
    } else if (triggers.isEmpty()) {
      List<String> functions = response.texts("functions");
      print("no triggers; see 'evenkeel trigger add --help'");
      print(
          functions.isEmpty()
              ? "the server has no functions; start it with --functions NAME=URL"
              : "functions: " + String.join(", ", functions));
    } else {
      TextTable rows = new TextTable();
      rows.add(List.of("ID", "TABLE", "FUNCTION", "STATE", "LAG", "DISCARDED"));
      triggers.forEach(trigger -> rows.add(trigger.row()));
      rows.lines().forEach(this::print);
      triggers.forEach(trigger -> trigger.notes().forEach(this::print));
    }
    return triggers.stream().anyMatch(Listed::needsAttention) ? ExitCodes.FAILURE : ExitCodes.OK;
  }

  @Command(
      name = "add",
      description = "Call a function with the records of a table's stream.",
      footer = {
        "",
        "  evenkeel start --functions audit=http://localhost:3000/changes",
        "  evenkeel trigger add orders audit"
      })
  private static final class Add extends ClientCommand {
    @Parameters(index = "0", paramLabel = "TABLE", description = "A table with a stream.")
    private String table = "";

    @Parameters(
        index = "1",
        paramLabel = "FUNCTION",
        description = "A name from the server's --functions.")
    private String function = "";

    @Option(
        names = "--from-oldest",
        description = "Begin with the stream's oldest record instead of the next write.")
    private boolean fromOldest;

    @Option(
        names = "--batch-size",
        paramLabel = "N",
        description = "Records per call (default: 100).")
    private int batchSize = 100;

    @Option(
        names = "--window",
        paramLabel = "SECONDS",
        description = "Wait this long for a batch to fill (default: 0).")
    private int window;

    @Option(
        names = "--parallel",
        paramLabel = "N",
        description = "Concurrent calls for each partition (default: 1).")
    private int parallel = 1;

    @Option(
        names = "--filter",
        paramLabel = "PATTERN",
        description =
            "Deliver only the records that match an EventBridge pattern. Can be repeated.")
    private List<String> filters = new ArrayList<>();

    @Option(
        names = "--retries",
        paramLabel = "N",
        description = "Discard a batch after this many retries (default: never).")
    private int retries = -1;

    @Option(
        names = "--max-age",
        paramLabel = "SECONDS",
        description = "Discard older records (default: never).")
    private int maxAge = -1;

    @Option(names = "--bisect", description = "Retry a failed batch in two halves.")
    private boolean bisects;

    @Option(
        names = "--partial",
        description = "Read batchItemFailures from the function's response.")
    private boolean isPartial;

    @Option(
        names = "--on-failure",
        paramLabel = "BUCKET|ARN",
        description = "Store discarded batches in this bucket, or report them to this queue.")
    private String bucket = "";

    Add(CommandContext context) {
      super(context);
    }

    @Override
    protected String table() {
      return table;
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      String destination =
          bucket.isEmpty() || bucket.startsWith("arn:") ? bucket : "arn:aws:s3:::" + bucket;
      AttributeValue.M request =
          object(
              "FunctionName", function,
              "EventSourceArn", streamArn(client),
              "StartingPosition", fromOldest ? "TRIM_HORIZON" : "LATEST",
              "BatchSize", batchSize,
              "MaximumBatchingWindowInSeconds", window,
              "ParallelizationFactor", parallel,
              "MaximumRetryAttempts", retries,
              "MaximumRecordAgeInSeconds", maxAge,
              "BisectBatchOnFunctionError", bisects,
              "FunctionResponseTypes",
                  isPartial ? List.of(new AttributeValue.S("ReportBatchItemFailures")) : List.of(),
              "FilterCriteria",
                  object("Filters", filters.stream().map(it -> object("Pattern", it)).toList()),
              "DestinationConfig", object("OnFailure", object("Destination", destination)));
      Map<String, AttributeValue> created =
          client.callOnce(LAMBDA + "CreateEventSourceMapping", request.values());
      print("added trigger " + Responses.text(created.get("UUID")));
      return ExitCodes.OK;
    }

    private String streamArn(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Map<String, AttributeValue> description =
          Responses.members(
              client.call("DescribeTable", object("TableName", table).values()).get("Table"));
      if (!Responses.isTrue(
          Responses.members(description.get("StreamSpecification")).get("StreamEnabled"))) {
        throw CommandException.failure(
            "table '"
                + table
                + "' has no stream; enable it in the console, or with 'aws dynamodb update-table --stream-specification'");
      }
      return Responses.text(description.get("LatestStreamArn"));
    }
  }

  /// A command for one existing trigger.
  private abstract static class Change extends ClientCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "The trigger's UUID, or its start.")
    private String id = "";

    Change(CommandContext context) {
      super(context);
    }

    /// Returns the line to print.
    abstract String apply(DynamoClient client, String uuid)
        throws ClientException, InterruptedException;

    @Override
    protected final int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      List<String> matching =
          describe(client, null).list("triggers", each -> each.as(Listed.class)).stream()
              .map(Listed::uuid)
              .filter(uuid -> !id.isEmpty() && uuid.startsWith(id))
              .toList();
      if (matching.isEmpty()) {
        throw CommandException.withExitCode(
            ExitCodes.NOT_FOUND,
            "trigger '" + id + "' not found; run 'evenkeel trigger' to list triggers");
      }
      if (matching.size() > 1) {
        throw CommandException.usage("'" + id + "' is ambiguous: " + String.join(", ", matching));
      }
      print(apply(client, matching.getFirst()));
      return ExitCodes.OK;
    }

    static void setEnabled(DynamoClient client, String uuid, boolean isEnabled)
        throws ClientException, InterruptedException {
      client.call(
          LAMBDA + "UpdateEventSourceMapping", object("UUID", uuid, "Enabled", isEnabled).values());
    }
  }

  @Command(
      name = "enable",
      description = "Continue to deliver records, from where the trigger stopped.")
  private static final class Enable extends Change {
    Enable(CommandContext context) {
      super(context);
    }

    @Override
    String apply(DynamoClient client, String uuid) throws ClientException, InterruptedException {
      setEnabled(client, uuid, true);
      return "enabled trigger " + uuid;
    }
  }

  @Command(
      name = "disable",
      description = "Stop calling the function, and keep the trigger's position.")
  private static final class Disable extends Change {
    Disable(CommandContext context) {
      super(context);
    }

    @Override
    String apply(DynamoClient client, String uuid) throws ClientException, InterruptedException {
      setEnabled(client, uuid, false);
      return "disabled trigger " + uuid + "; the stream keeps its records for 24 hours";
    }
  }

  @Command(name = "remove", description = "Delete a trigger and its position.")
  private static final class Remove extends Change {
    Remove(CommandContext context) {
      super(context);
    }

    @Override
    String apply(DynamoClient client, String uuid) throws ClientException, InterruptedException {
      client.call(LAMBDA + "DeleteEventSourceMapping", object("UUID", uuid).values());
      return "removed trigger " + uuid;
    }
  }
}
