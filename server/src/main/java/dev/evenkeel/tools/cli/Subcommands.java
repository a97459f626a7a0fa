package dev.evenkeel.tools.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The subcommands of `evenkeel`, in the groups that its help shows. A command is created only when
/// it is needed, because picocli's reflection on each class is slow.
final class Subcommands {
  private final Supplier<Object> root;
  private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
  private final Map<String, List<String>> groups = new LinkedHashMap<>();
  private List<String> currentGroup = new ArrayList<>();

  Subcommands(Supplier<Object> root) {
    this.root = root;
  }

  /// Starts the group of the commands that are added next.
  void group(String heading) {
    currentGroup = new ArrayList<>();
    groups.put(heading, currentGroup);
  }

  void add(String name, Supplier<Object> command) {
    commands.put(name, command);
    currentGroup.add(name);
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
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, this::groupedList);
    return withDefaults(line);
  }

  /// Gives every command `--help` and `--version`, and lists its options in their declared order.
  private static CommandLine withDefaults(CommandLine line) {
    CommandSpec spec = line.getCommandSpec();
    if (spec.findOption("--help") == null) {
      spec.mixinStandardHelpOptions(true);
    }
    spec.usageMessage().sortOptions(false);
    if (!(spec.userObject() instanceof Callable)) {
      spec.usageMessage().synopsisSubcommandLabel("COMMAND");
    }
    line.getSubcommands().values().forEach(Subcommands::withDefaults);
    return line;
  }

  private String groupedList(Help help) {
    StringBuilder text = new StringBuilder();
    groups.forEach((heading, names) -> {
      Map<String, Help> listed = new LinkedHashMap<>(help.subcommands());
      listed.keySet().retainAll(names);
      text.append(help.createHeading("%n%s:%n", heading)).append(help.commandList(listed));
    });
    return text.toString();
  }
}
