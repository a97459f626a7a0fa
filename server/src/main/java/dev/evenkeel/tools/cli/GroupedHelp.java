package dev.evenkeel.tools.cli;

import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists commands and settings by [HelpGroup]. Completion omits what picocli hides, so the short
/// help skips entries instead of hiding them.
///
/// @param isComplete whether to list more than the everyday entries
record GroupedHelp(boolean isComplete) {
  /// Changes the help of the root command, or of a command that accepts every setting.
  void applyTo(CommandLine line) {
    CommandSpec spec = line.getCommandSpec();
    if (line.getParent() == null) {
      line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, this::commands);
    } else if (acceptsEverySetting(spec)) {
      spec.usageMessage().abbreviateSynopsis(true);
      line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, this::options);
    }
  }

  /// Checks the mixins first, so that client commands do not spend time loading [SettingKeys].
  private static boolean acceptsEverySetting(CommandSpec spec) {
    return spec.mixins().values().stream()
            .anyMatch(mixin -> mixin.userObject() instanceof SettingOptions)
        && SettingKeys.all().stream().allMatch(key -> spec.optionsMap().containsKey(key.flag()));
  }

  private String commands(Help help) {
    return sections(
            HelpGroup.COMMANDS,
            help,
            names -> {
              Map<String, Help> listed = new LinkedHashMap<>();
              names.forEach(name -> listed.put(name, help.subcommands().get(name)));
              return help.commandList(listed);
            })
        + help.createHeading(
            "%nRun 'evenkeel help COMMAND' for a command's options and examples.%n")
        + (isComplete
            ? ""
            : help.createHeading(
                "Run 'evenkeel help all' for more commands: global tables, repair, tests.%n"));
  }

  private String options(Help help) {
    CommandSpec spec = help.commandSpec();
    List<OptionSpec> own = new ArrayList<>(spec.options());
    own.removeIf(OptionSpec::hidden);
    HelpGroup.SETTINGS.forEach(group -> own.removeAll(find(spec, group.names(true))));
    return help.optionListExcludingGroups(own)
        + sections(
            HelpGroup.SETTINGS, help, names -> help.optionListExcludingGroups(find(spec, names)))
        + (isComplete
            ? ""
            : help.createHeading(
                "%nRun 'evenkeel help all %s' for all settings.%n",
                spec.qualifiedName().replaceFirst("evenkeel ", "")));
  }

  private static List<OptionSpec> find(CommandSpec spec, List<String> settings) {
    return settings.stream().map(name -> spec.findOption("--" + name)).toList();
  }

  private String sections(List<HelpGroup> groups, Help help, Function<List<String>, String> table) {
    StringBuilder text = new StringBuilder();
    for (HelpGroup group : groups) {
      List<String> names = group.names(isComplete);
      if (!names.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", group.heading())).append(table.apply(names));
      }
    }
    return text.toString();
  }
}
