package dev.evenkeel.tools.cli.migrate;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.tools.cli.shell.CommandContext;
import dev.evenkeel.tools.migrate.Migration;
import java.io.IOException;
import picocli.CommandLine.Command;

/// `evenkeel migrate verify`: compares two tables.
@Command(
    name = "verify",
    description = "Compare all items of two tables, and print the keys that differ.",
    footer = {"", "The exit status is 1 if the tables differ."})
final class VerifyCommand extends MigrationCommand {
  VerifyCommand(CommandContext context) {
    super(context);
  }

  @Override
  void run(Migration migration) throws IOException, InterruptedException, CommandException {
    long differences = migration.verify();
    if (differences > 0) {
      throw CommandException.failure("the tables differ in " + Migration.count(differences, "key"));
    }
  }
}
