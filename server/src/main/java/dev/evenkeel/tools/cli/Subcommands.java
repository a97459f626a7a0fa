package dev.evenkeel.tools.cli;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The subcommands of `evenkeel`. Each also needs a place in [HelpGroup]. A command is created only
/// when it is needed, because picocli's reflection on each class is slow.
final class Subcommands {
  /// The arguments that list only the everyday commands.
  private static final Set<String> HELP = Set.of("", "-h", "--help");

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
    if (HELP.contains(name)) {
      return with(
          HelpGroup.COMMANDS.stream().flatMap(group -> group.names(false).stream()).toList());
    }

    return commands.containsKey(name) ? with(List.of(name)) : all();
  }

  /// Returns the root command with all subcommands.
  CommandLine all() {
    return with(commands.keySet());
  }

  private CommandLine with(Collection<String> names) {
    CommandLine line = new CommandLine(root.get());
    names.forEach(name -> line.addSubcommand(Objects.requireNonNull(commands.get(name)).get()));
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
