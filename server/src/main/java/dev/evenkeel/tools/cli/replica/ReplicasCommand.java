package dev.evenkeel.tools.cli.replica;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.AttributeValue;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.client.Responses;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel replicas`: shows, changes, verifies and repairs the replicas of global tables.
@Command(
    name = "replicas",
    description =
        "Show the replicas of global tables in other regions, with their lag and verification.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {"", "The exit status is 1 if a replica is unreachable or differs."})
public final class ReplicasCommand extends ReplicaCommand {
  static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(250));

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TABLE",
      description = "Show only this table, with the keys of its damaged items.")
  private @Nullable String table;

  @Option(names = "--json", description = "Print the result as a JSON object.")
  private boolean json;

  private ReplicasCommand(CommandContext context) {
    super(context);
  }

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new ReplicasCommand(context))
        .addSubcommand(new Add(context))
        .addSubcommand(new Remove(context))
        .addSubcommand(new Verify(context))
        .addSubcommand(new Repair(context))
        .addSubcommand(new RemoveLostCommand(context))
        .addSubcommand(new RejoinCommand(context))
        .addSubcommand(new PromoteCommand(context));
  }

  @Override
  protected @Nullable String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client) throws ClientException, InterruptedException {
    Map<String, AttributeValue> response = describe(client, table);
    List<ReplicaLines> tables = tables(response);
    List<String> problems =
        tables.stream()
            .flatMap(each -> Stream.concat(each.obstacles().stream(), each.damage().stream()))
            .toList();
    if (json) {
      print(JsonText.text(AttributeValue.M.of(response)));
    } else if (tables.isEmpty()) {
      print(text(response, "region") + " has no global tables; see 'evenkeel replicas add --help'");
    } else {
      printTable(
          ReplicaLines.HEADINGS, tables.stream().flatMap(each -> each.rows().stream()).toList());
      problems.forEach(this::print);
    }
    return problems.isEmpty() ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  static Map<String, AttributeValue> describe(DynamoClient client, @Nullable String table)
      throws ClientException, InterruptedException {
    return table == null
        ? call(client, "DescribeReplicas")
        : call(client, "DescribeReplicas", "TableName", table);
  }

  static List<ReplicaLines> tables(Map<String, AttributeValue> response) throws ClientException {
    return new Fields("DescribeReplicas", response).list("tables", ReplicaLines::parse);
  }

  /// A command for one table that waits for its work to end.
  private abstract static class TableCommand extends ReplicaCommand {
    @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
    private String table = "";

    TableCommand(CommandContext context) {
      super(context);
    }

    @Override
    protected final String table() {
      return table;
    }

    /// Changes a replica, and returns its status afterwards; empty if the table does not have it.
    final String update(DynamoClient client, String action, String region)
        throws ClientException, InterruptedException {
      client.callOnce(
          "UpdateTable",
          JsonText.object(
                  "TableName",
                  table,
                  "ReplicaUpdates",
                  List.of(JsonText.object(action, JsonText.object("RegionName", region))))
              .values());
      return TIMING.await(() -> {
        Map<String, AttributeValue> description =
            Responses.members(
                client
                    .call("DescribeTable", JsonText.object("TableName", table).values())
                    .get("Table"));
        if (text(description, "TableStatus").equals("ACTIVE")) {
          showProgress("");
          return Responses.objects(description.get("Replicas")).stream()
              .filter(each -> text(each, "RegionName").equals(region))
              .map(each -> text(each, "ReplicaStatus"))
              .findFirst()
              .or(() -> Optional.of(""));
        }
        tables(describe(client, null)).stream()
            .filter(each -> each.name().equals(table))
            .forEach(this::showProgress);
        return Optional.empty();
      });
    }

    /// Compares all regions, and returns the result.
    final ReplicaLines verify(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      call(client, "VerifyReplicas", "TableName", table);
      try {
        TIMING.sleep(TIMING.pollInterval());
        return TIMING.await(() -> {
          ReplicaLines state = tables(describe(client, table)).getFirst();
          if (!state.obstacles().isEmpty()) {
            throw CommandException.failure(
                "the verification is waiting, and continues in the background: "
                    + state.obstacles().getFirst());
          }
          if (!state.isVerifying()) {
            return Optional.of(state);
          }
          showProgress(state);
          return Optional.empty();
        });
      } finally {
        showProgress("");
      }
    }

    final int report(ReplicaLines result) {
      result.damage().forEach(this::print);
      if (result.damaged() == 0) {
        print(
            "all "
                + (result.replicas().size() + 1)
                + " replicas of "
                + table
                + " are equal, apart from writes in flight");
      }
      return result.damaged() == 0 ? ExitCodes.OK : ExitCodes.FAILURE;
    }

    private void showProgress(ReplicaLines state) {
      int percent = state.replicas().stream().mapToInt(ReplicaLines::percent).min().orElse(0);
      showProgress(
          ProgressLine.bar(percent, 100)
              + percent
              + "% "
              + state.obstacles().stream().findFirst().orElse(""));
    }

    private void showProgress(String text) {
      ProgressLine.show(context(), text);
    }
  }

  @Command(
      name = "add",
      description = "Add a replica in a paired region, and wait until it is active.")
  private static final class Add extends TableCommand {
    @Parameters(index = "1", paramLabel = "REGION", description = "Name of the other region.")
    private String peer = "";

    Add(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      if (update(client, "Create", peer).isEmpty()) {
        throw CommandException.failure(
            "the replica was not created; check whether "
                + peer
                + " has another table with the name "
                + table());
      }
      print(table() + " has a replica in " + peer);
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "remove",
      description = "Delete the replica in another region, once the others have all its writes.")
  private static final class Remove extends TableCommand {
    @Parameters(index = "1", paramLabel = "REGION", description = "Name of the other region.")
    private String peer = "";

    Remove(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      if (!update(client, "Delete", peer).isEmpty()) {
        throw CommandException.failure(
            "the removal was cancelled, because another region was lost or has rejoined; retry");
      }
      print(table() + " no longer has a replica in " + peer);
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "verify",
      description = "Compare all replicas of a table now.",
      footer = {
        "",
        "The exit status is 1 if an item differs. The work continues if you interrupt the command."
      })
  private static final class Verify extends TableCommand {
    Verify(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      return report(verify(client));
    }
  }

  @Command(
      name = "repair",
      description =
          "Overwrite the damaged items with one region's copy, and verify the table again.",
      footer = {
        "",
        "An item that the region does not have is deleted everywhere.",
        "Without --yes, it only counts the items, and exits with status 1 if there are any."
      })
  private static final class Repair extends TableCommand {
    @Option(
        names = "--from",
        required = true,
        paramLabel = "REGION",
        description = "The region whose copy is right.")
    private String from = "";

    @Option(names = "--yes", description = "Overwrite or delete the items.")
    private boolean isConfirmed;

    Repair(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      long count = eachPage(client);
      String items = count + (count == 1 ? " item" : " items");
      if (isConfirmed) {
        print("rewrote " + items + " from " + from);
        return report(verify(client));
      }
      if (count == 0) {
        print("no item of " + table() + " is damaged");
        return ExitCodes.OK;
      }
      throw CommandException.failure(
          "the repair would overwrite or delete "
              + items
              + " in all regions other than "
              + from
              + "; 'evenkeel replicas "
              + table()
              + "' names some. Nothing was changed: to repair them, pass --yes");
    }

    /// Returns the number of damaged items.
    private long eachPage(DynamoClient client) throws ClientException, InterruptedException {
      long count = 0;
      String token = "";
      do {
        Fields response =
            isConfirmed
                ? callTyped(
                    client,
                    "RepairReplicas",
                    "TableName",
                    table(),
                    "From",
                    from,
                    "NextToken",
                    token)
                : callTyped(client, "RepairReplicas", "TableName", table(), "NextToken", token);
        count += response.number(isConfirmed ? "rewritten" : "damaged");
        token = response.text("nextToken");
      } while (!token.isEmpty());
      return count;
    }
  }
}
