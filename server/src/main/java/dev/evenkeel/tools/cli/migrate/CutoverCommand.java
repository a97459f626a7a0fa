package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.migrate.Cutover;
import dev.evenkeel.tools.migrate.Migration;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `evenkeel migrate cutover`: ends a migration.
@Command(
    name = "cutover",
    description = "Apply the last changes, verify the target, and enable its stream and TTL.",
    footer = {
      "",
      "Stop the application's writes first. Use the target only after this command prints 'ready'."
    })
final class CutoverCommand extends MigrationCommand {
  @Mixin private StateOption state = new StateOption();

  @Option(
      names = "--reverse",
      description = "Keep running, and copy the target's changes back to the source.")
  private boolean reverses;

  @Option(
      names = "--repair",
      description = "Overwrite or delete the target's items that differ from the source.")
  private boolean repairs;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "Time to wait for the last changes (default: 10m).")
  private String timeout = "10m";

  @Option(
      names = "--settle",
      paramLabel = "DURATION",
      description = "Time to wait after a write whose outcome is unknown (default: 1m).")
  private String settle = "1m";

  CutoverCommand(CommandContext context) {
    super(context);
  }

  @Override
  void run(Migration migration) throws IOException, InterruptedException, CommandException {
    new Cutover(
            migration,
            new SettingValue("--settle", settle).duration(),
            new SettingValue("--timeout", timeout).duration(),
            repairs,
            reverses)
        .run(state.directory(migration));
  }
}
