package dev.evenkeel.cli;

import dev.evenkeel.model.TableSchema;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `evenkeel ttl`: controls the deletion of expired items on a running node.
@Command(
    name = "ttl",
    description = "Delete expired items immediately (for tests).",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true)
final class TtlCommand {
  private TtlCommand() {}

  static CommandLine line(Surroundings surroundings) {
    return new CommandLine(new TtlCommand()).addSubcommand(new Sweep(surroundings));
  }

  @Command(
      name = "sweep",
      description = {
        "Delete all expired items of a table and print their count as JSON.",
        "Items already deleted by the automatic sweep, which runs twice per second, are not counted.",
        "Not available on a node that has access keys."
      },
      mixinStandardHelpOptions = true,
      sortOptions = false)
  private static final class Sweep implements Callable<Integer> {
    /// Allows time to read all of a large table.
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Surroundings surroundings;

    @Parameters(paramLabel = "TABLE", description = "Table name.")
    private @Nullable String table;

    @Option(
        names = "--endpoint",
        paramLabel = "URL",
        description = "Node to connect to (default: " + RunningNode.DEFAULT + ").")
    private String endpoint = RunningNode.DEFAULT;

    Sweep(Surroundings surroundings) {
      this.surroundings = surroundings;
    }

    @Override
    public Integer call() throws Refusal {
      if (table == null || !TableSchema.isName(table)) {
        throw Refusal.misuse("invalid table name '" + table + "'");
      }
      surroundings
          .out()
          .print(
              RunningNode.at(endpoint, surroundings.variables())
                  .post("/ttl/sweep?table=" + table, PATIENCE));
      surroundings.out().flush();
      return ExitCodes.DONE;
    }
  }
}
