package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.Durations;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandClock;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.TextTable;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.Fields;
import dev.evenkeel.tools.client.JsonText;
import dev.evenkeel.tools.cluster.ClusterClient;
import dev.evenkeel.tools.cluster.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The subcommands of `evenkeel archive` for backups and history that await their deletion.
final class ExpiredDataCommands {
  private static final Timing TIMING = CommandClock.pollingEvery(Duration.ofMillis(500));
  private static final String DESCRIBE = "DescribeExpiredData";
  private static final String NONE = "no expired data awaits deletion";

  private ExpiredDataCommands() {}

  private record Expired(String id, String description, String state, long secondsLeft) {
    boolean isKept() {
      return state.equals("kept");
    }

    String deletion() {
      if (!state.equals("waiting")) {
        return state;
      }
      return secondsLeft == 0
          ? "due"
          : "in " + Durations.inWords(Math.ceilDiv(secondsLeft, 60) * 60);
    }
  }

  /// Sends a request that starts a cleanup, and returns the list after that cleanup.
  private static Fields afterCleanup(DynamoClient client, String operation, Object... parameters)
      throws ClientException, InterruptedException {
    ClusterClient cluster = ClusterClient.of(client);
    long request = cluster.read(operation, parameters).number("request");
    return TIMING.await(() -> {
      Fields list = cluster.read(DESCRIBE);
      return list.number("requestsUpTo") >= request ? Optional.of(list) : Optional.empty();
    });
  }

  private static void show(List<Expired> expired, ClientCommand command) {
    TextTable table = new TextTable(Integer.MAX_VALUE);
    table.add(List.of("ID", "DELETION", "DATA"));
    expired.forEach(each -> table.add(List.of(each.id, each.deletion(), each.description)));
    (expired.isEmpty() ? List.of(NONE) : table.lines()).forEach(command::print);
  }

  private static int status(Fields list) throws ClientException, CommandException {
    if (!list.text("problem").isEmpty()) {
      throw CommandException.failure("the cleanup is incomplete: " + list.text("problem"));
    }
    return ExitCodes.OK;
  }

  @Command(
      name = "expired",
      description = "List the backups and history that have expired and await deletion.",
      footer = {
        "",
        "Expired data is deleted after the cluster has run for another day. Until then, restore a",
        "backup as usual, and history with 'evenkeel restore from self TABLE=NEW --at TIME'."
      })
  static final class ListAll extends ClientCommand {
    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    ListAll(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Fields list = afterCleanup(client, DESCRIBE, "Refresh", true);
      if (json) {
        print(JsonText.text(list.json()));
      } else {
        show(list.list("expired", each -> each.as(Expired.class)), this);
      }
      return status(list);
    }
  }

  abstract static class OnIds extends ClientCommand {
    @Parameters(arity = "1..*", paramLabel = "ID", description = "From 'evenkeel archive expired'.")
    private List<String> ids = new ArrayList<>();

    OnIds(CommandContext context) {
      super(context);
    }

    int send(DynamoClient client, String operation, String verb)
        throws ClientException, InterruptedException {
      for (String id : ids) {
        print(verb + " " + ClusterClient.of(client).read(operation, "Id", id).text("description"));
      }
      return ExitCodes.OK;
    }
  }

  @Command(
      name = "keep",
      description = "Keep expired data until you release it.",
      footer = {
        "",
        "While you keep any history, the archive grows: it also keeps that table's later",
        "history, and that of the catalogue, the transaction ledger and deleted tables."
      })
  static final class Keep extends OnIds {
    Keep(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      return send(client, "KeepExpiredData", "keeping");
    }
  }

  @Command(name = "release", description = "Let kept data be deleted, after another day.")
  static final class Release extends OnIds {
    Release(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client) throws ClientException, InterruptedException {
      return send(client, "ReleaseExpiredData", "released");
    }
  }

  @Command(
      name = "prune",
      description = "Delete expired data now, to free space or to retire a key.",
      footer = {"", "Without --confirm, it only lists the data and prints the code."})
  static final class Prune extends ClientCommand {
    @Option(
        names = "--confirm",
        paramLabel = "CODE",
        description = "Delete the list that has this code.")
    private @Nullable String code;

    Prune(CommandContext context) {
      super(context);
    }

    @Override
    protected int run(DynamoClient client)
        throws ClientException, CommandException, InterruptedException {
      Fields list =
          code == null
              ? afterCleanup(client, DESCRIBE, "Refresh", true)
              : afterCleanup(client, "DeleteExpiredData", "Code", code);
      List<Expired> unkept =
          list.list("expired", each -> each.as(Expired.class)).stream()
              .filter(each -> !each.isKept())
              .toList();
      if (code != null && unkept.isEmpty()) {
        print("deleted all expired data that is not kept");
        return status(list);
      }
      if (code != null) {
        print("deleted the listed data, except what remains or has expired since:");
      }
      show(unkept, this);
      if (!unkept.isEmpty()) {
        print(
            "\nTo delete this data now, run 'evenkeel archive prune --confirm "
                + list.text("code")
                + "'. You cannot undo that.");
      }
      return status(list);
    }
  }
}
