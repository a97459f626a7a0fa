package dev.evenkeel.cli;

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
    mixinStandardHelpOptions = true,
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

  private final Surroundings surroundings;
  private final Supplier<CommandLine> all;

  @Parameters(paramLabel = "SHELL", description = "Shell to generate the script for: bash or zsh.")
  private Shell shell = Shell.bash;

  /// @param all supplies the root command with all its subcommands
  CompletionCommand(Surroundings surroundings, Supplier<CommandLine> all) {
    this.surroundings = surroundings;
    this.all = all;
  }

  /// Prints the script. It works for both shells because it loads bash completion support in zsh.
  @Override
  public Integer call() {
    surroundings
        .out()
        .println("# For " + shell + ": completes the commands and options of evenkeel.");
    surroundings.out().print(AutoComplete.bash("evenkeel", all.get()));
    surroundings.out().flush();
    return ExitCodes.DONE;
  }
}
