package dev.evenkeel.tools.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The subcommands of `evenkeel`. Each also needs a place in [HelpGroup]. A command is created only
/// when it is needed, because picocli's reflection on each class is slow.
final class Subcommands {
  private final Supplier<Object> root;
  private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();

  Subcommands(Supplier<Object> root) {
    this.root = root;
  }

  void add(String name, Supplier<Object> command) {
    commands.put(name, command);
  }

  /// Returns the root command with only the named subcommand, or with all if the name is unknown.
  CommandLine select(String name) {
    Supplier<Object> named = commands.get(name);
    return named == null
        ? all()
        : withDefaults(new CommandLine(root.get()).addSubcommand(named.get()));
  }

  /// Returns the root command with all subcommands.
  CommandLine all() {
    CommandLine line = new CommandLine(root.get());
    commands.values().forEach(command -> line.addSubcommand(command.get()));
    return withDefaults(line);
  }

  /// Gives every command `--help` and `--version`, and lists its options in their declared order.
  private static CommandLine withDefaults(CommandLine line) {
    CommandSpec spec = line.getCommandSpec();
    if (spec.findOption("--help") == null) {
      spec.mixinStandardHelpOptions(true);
    }
    spec.usageMessage().sortOptions(false);
    new GroupedHelp(false).applyTo(line);
    if (!(spec.userObject() instanceof Callable)) {
      spec.usageMessage().synopsisSubcommandLabel("COMMAND");
    }
    line.getSubcommands().values().forEach(Subcommands::withDefaults);
    return line;
  }
}
