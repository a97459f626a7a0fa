package dev.evenkeel.tools.cli.shell;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.ServerSettings;
import dev.evenkeel.config.SettingKey;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.config.Settings;
import dev.evenkeel.config.SettingsReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// A picocli mixin that gives a command one option for each of some settings, and `--config`.
@Command
public final class SettingOptions {
  private final Map<String, OptionSpec> options = new LinkedHashMap<>();

  public SettingOptions(List<SettingKey<?>> keys) {
    keys.forEach(key -> options.put(key.name(), option(key)));
    options.put(ServerSettings.CONFIG.name(), option(ServerSettings.CONFIG));
  }

  /// Values stay unparsed, because [SettingsReader] parses those of all sources in the same way.
  private static OptionSpec option(SettingKey<?> key) {
    OptionSpec.Builder option = OptionSpec.builder(key.flag()).description(key.help());
    // An unknown option would be printed with its value, and without the alternative.
    option.hidden(key.isSecret());
    return switch (key.kind()) {
      case VALUE, OPTIONAL -> option.paramLabel(key.label()).type(String.class).build();
      case LIST ->
          option.paramLabel(key.label()).type(List.class).auxiliaryTypes(String.class).build();
      case SWITCH -> option.type(boolean.class).build();
    };
  }

  /// Called by picocli when it builds the command.
  @Spec
  void addTo(CommandSpec mixin) {
    options.values().forEach(mixin::addOption);
  }

  /// Whether a flag, an environment variable or the default file configures a server.
  public boolean hasConfiguration(CommandContext context) {
    return options.values().stream().anyMatch(option -> !option.originalStringValues().isEmpty())
        || Stream.concat(SettingTopic.allKeys().stream(), Stream.of(ServerSettings.CONFIG))
            .map(SettingKey::variable)
            .anyMatch(context.variables()::containsKey)
        || Files.exists(Path.of(ServerSettings.CONFIG.defaultValue()));
  }

  /// Reads the settings from the parsed flags, the environment and the configuration file.
  public Settings read(CommandContext context) throws CommandException {
    Map<String, String> flags = new HashMap<>();
    options.forEach((name, option) -> {
      switch (option.<Object>getValue()) {
        case String value -> flags.put(name, value);
        case List<?> values ->
            flags.put(name, values.stream().map(String::valueOf).collect(Collectors.joining(",")));
        case Boolean isOn when isOn -> flags.put(name, "true");
        case null, default -> {}
      }
    });
    return SettingsReader.read(flags, context.variables());
  }
}
