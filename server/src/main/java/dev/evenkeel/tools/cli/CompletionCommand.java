package dev.evenkeel.tools.cli;

import dev.evenkeel.config.ExitCodes;
import dev.evenkeel.tools.cli.shell.CommandContext;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `evenkeel completion`: prints a shell completion script.
@Command(
    name = "completion",
    description = "Print a shell completion script.",
    footer = {
      "",
      "  source <(evenkeel completion bash)       in ~/.bashrc",
      "  source <(evenkeel completion zsh)        in ~/.zshrc",
    })
final class CompletionCommand implements Callable<Integer> {
  /// The supported shells.
  enum Shell {
    bash,
    zsh
  }

  private final CommandContext context;
  private final Supplier<CommandLine> rootCommand;

  @Parameters(paramLabel = "SHELL", description = "Shell to generate the script for: bash or zsh.")
  private Shell shell = Shell.bash;

  /// @param rootCommand supplies the root command with all its subcommands
  CompletionCommand(CommandContext context, Supplier<CommandLine> rootCommand) {
    this.context = context;
    this.rootCommand = rootCommand;
  }

  /// Prints the script. It works for both shells because it loads bash completion support in zsh.
  @Override
  public Integer call() {
    context.out().println("# For " + shell + ": completes the commands and options of evenkeel.");
    context.out().print(AutoComplete.bash("evenkeel", rootCommand.get()));
    context.out().flush();
    return ExitCodes.OK;
  }
}
