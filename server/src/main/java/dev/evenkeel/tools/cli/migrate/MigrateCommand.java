package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.migrate.Migration;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel migrate`: copies a table and follows its stream.
@Command(
    name = "migrate",
    description = "Move a table between two servers while it receives writes.",
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "",
      "  evenkeel migrate orders --from https://dynamodb.eu-west-1.amazonaws.com \\",
      "    --from-profile aws --to https://db.example.com:8000 --to-profile evenkeel",
      "",
      "The command runs until the cutover. To resume after an interruption, run it again.",
    })
public final class MigrateCommand extends MigrationCommand {
  private static final int SEGMENTS_MAX = 32;

  @Mixin private StateOption state = new StateOption();

  @Option(
      names = "--segments",
      paramLabel = "N",
      description = "Number of parallel scans of a new migration, up to 32 (default: 4).")
  private int segments = 4;

  @Option(names = "--yes", description = "Enable a stream on the source without asking.")
  private boolean isConfirmed;

  private MigrateCommand(CommandContext context) {
    super(context);
  }

  /// Returns the command with its subcommands.
  public static CommandLine line(CommandContext context) {
    return new CommandLine(new MigrateCommand(context))
        .addSubcommand(new VerifyCommand(context))
        .addSubcommand(new CutoverCommand(context))
        .addSubcommand(new FinishCommand(context));
  }

  @Override
  boolean isConfirmed() {
    return isConfirmed;
  }

  @Override
  void run(Migration migration) throws IOException, InterruptedException, CommandException {
    if (segments < 1 || segments > SEGMENTS_MAX) {
      throw CommandException.usage(
          "--segments: " + segments + " is not between 1 and " + SEGMENTS_MAX);
    }
    migration.run(state.directory(migration), segments);
  }
}
