package dev.evenkeel.tools.cli.item;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ProgressLine;
import dev.evenkeel.tools.client.ClientException;
import dev.evenkeel.tools.client.DynamoClient;
import dev.evenkeel.tools.client.TableShape;
import dev.evenkeel.tools.transfer.TransferProgress;
import dev.evenkeel.tools.transfer.Truncation;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel truncate`: empties a table.
@Command(
    name = "truncate",
    description = "Empty a table, but keep its indexes, stream and settings.",
    footer = {
      "",
      "  evenkeel truncate places",
      "  evenkeel truncate places --yes",
      "",
      "Each item is read and deleted, which consumes capacity and reaches the stream, triggers and replicas. Items that are written meanwhile may remain. A table with deletion protection is rejected.",
    })
public final class TruncateCommand extends ClientCommand {
  /// Long enough that throttling or a server restart only delays the command.
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(2);

  @Parameters(index = "0", paramLabel = "TABLE", description = "Table name.")
  private String table = "";

  @Option(names = "--yes", description = "Confirm the deletion. Required without a terminal.")
  private boolean isConfirmed;

  public TruncateCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected String table() {
    return table;
  }

  @Override
  protected int run(DynamoClient client)
      throws ClientException, CommandException, InterruptedException {
    if (table.startsWith("arn:")) {
      // Batches address the table by its name, which could select a table of another account.
      throw CommandException.usage("pass the table's name instead of its ARN");
    }
    TableShape shape = TableShape.describe(client, table);
    Truncation truncation = new Truncation(client, shape, RETRY_TIMEOUT);
    truncation.requireAllowed();
    if (!isConfirmed) {
      context()
          .confirmDeletion(
              "all items of "
                  + table
                  + " at "
                  + client.target().endpoint()
                  + " (about "
                  + shape.items()
                  + ")");
    }
    TransferProgress deleted = new TransferProgress();
    try (ProgressLine line = new ProgressLine(context(), deleted)) {
      try {
        truncation.run(deleted);
      } catch (ClientException failure) {
        line.print("stopped after " + line.summary() + "; items may remain in " + table);
        throw failure;
      }
    }
    long count = deleted.items().get();
    print(
        String.format(
            Locale.ROOT, "deleted %,d %s from %s", count, count == 1 ? "item" : "items", table));
    return ExitCodes.OK;
  }
}
