package dev.evenkeel.tools.cli.admin;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.data.model.TableSchema;
import dev.evenkeel.tools.cli.shell.ClientCommand;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.cli.shell.ServerOptions;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `evenkeel ttl`: controls the deletion of expired items on a running node.
@Command(name = "ttl", description = "Delete expired items immediately (for tests).")
public final class TtlCommand {
  private TtlCommand() {}

  public static CommandLine line(CommandContext context) {
    return new CommandLine(new TtlCommand()).addSubcommand(new Sweep(context));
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
