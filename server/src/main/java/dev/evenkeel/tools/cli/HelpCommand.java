package dev.evenkeel.tools.cli;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.config.Suggestions;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel help`: prints the same text as `--help`. Unlike picocli's own help command, it also
/// finds nested commands. `help all` adds the commands and settings that `--help` omits.
@Command(name = "help", description = "List the commands, or show the options of one command.")
final class HelpCommand implements Callable<Integer> {
  private final CommandContext context;
  private final Supplier<CommandLine> rootCommand;

  @Parameters(
      paramLabel = "COMMAND",
      description =
          "Command to describe, such as 'start' or 'keys add'. Use 'all' to list every command, and 'all start' to list every setting.")
  private List<String> names = List.of();

  HelpCommand(CommandContext context, Supplier<CommandLine> rootCommand) {
    this.context = context;
    this.rootCommand = rootCommand;
  }

  @Override
  public Integer call() throws CommandException {
    CommandLine command = rootCommand.get();
    boolean isComplete = !names.isEmpty() && names.getFirst().equals("all");
    for (String name : names.subList(isComplete ? 1 : 0, names.size())) {
      CommandLine subcommand = command.getSubcommands().get(name);
      if (subcommand == null) {
        throw CommandException.usage(unknownCommand(command, name));
      }
      command = subcommand;
    }
    new GroupedHelp(isComplete).applyTo(command);
    command.usage(context.out());
    return ExitCodes.OK;
  }

  static String unknownCommand(CommandLine parent, String name) {
    String suggestion =
        name.equals("count") && parent.getParent() == null
            ? "scan TABLE --count"
            : Suggestions.closest(name, parent.getSubcommands().keySet());
    return "unknown command '"
        + name
        + "'; "
        + (suggestion == null
            ? "see " + parent.getCommandSpec().qualifiedName() + " --help"
            : "did you mean '" + suggestion + "'?");
  }
}
