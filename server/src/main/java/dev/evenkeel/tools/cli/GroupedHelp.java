package dev.evenkeel.tools.cli;

import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.tools.cli.shell.SettingOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists commands by [HelpGroup], and settings by [SettingTopic]. Completion omits what picocli
/// hides, so the short help skips entries instead of hiding them.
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

  /// Checks the mixins first, so that client commands do not spend time loading [SettingTopic].
  private static boolean acceptsEverySetting(CommandSpec spec) {
    return spec.mixins().values().stream()
            .anyMatch(mixin -> mixin.userObject() instanceof SettingOptions)
        && SettingTopic.allKeys().stream()
            .allMatch(key -> spec.optionsMap().containsKey(key.flag()));
  }

  private String commands(Help help) {
    StringBuilder text = new StringBuilder();
    for (HelpGroup group : HelpGroup.COMMANDS) {
      Map<String, Help> listed = new LinkedHashMap<>();
      group.names(isComplete).forEach(name -> listed.put(name, help.subcommands().get(name)));
      if (!listed.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", group.heading()))
            .append(help.commandList(listed));
      }
    }
    return text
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
    StringBuilder text = new StringBuilder();
    for (SettingTopic topic : SettingTopic.all()) {
      own.removeAll(find(spec, topic.flagNames(true)));
      List<OptionSpec> listed = find(spec, topic.flagNames(isComplete));
      if (!listed.isEmpty()) {
        text.append(help.createHeading("%n%s:%n", topic.heading()))
            .append(help.optionListExcludingGroups(listed));
      }
    }
    return help.optionListExcludingGroups(own)
        + text
        + (isComplete
            ? ""
            : help.createHeading(
                "%nRun 'evenkeel help all %s' for all settings.%n",
                spec.qualifiedName().replaceFirst("evenkeel ", "")));
  }

  private static List<OptionSpec> find(CommandSpec spec, List<String> settings) {
    return settings.stream().map(name -> spec.findOption("--" + name)).toList();
  }
}
