package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.migrate.Finish;
import dev.evenkeel.tools.migrate.Migration;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `evenkeel migrate finish`: ends the reverse direction.
@Command(
    name = "finish",
    description = "Stop copying changes back after 'cutover --reverse'.",
    footer = {"", "Pass the same tables as for the cutover. The application keeps running."})
final class FinishCommand extends MigrationCommand {
  @Mixin private StateOption state = new StateOption();

  FinishCommand(CommandContext context) {
    super(context);
  }

  @Override
  void run(Migration migration) throws IOException, InterruptedException {
    new Finish(migration).run(state.directory(migration));
  }
}
