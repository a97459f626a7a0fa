package dev.evenkeel.tools.cli.init;

import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingsFile;
import dev.evenkeel.tools.cli.init.Machine.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The settings that an operator has added to the generated files, as they apply to a new process.
///
/// @param copied the values that all existing processes of its role share, by name
/// @param skipped the names of the other custom settings
record CustomSettings(SortedMap<String, String> copied, SortedSet<String> skipped) {
  static final String DIRECTORY = "${config-dir}";

  private static final Set<String> IDENTITY =
      Set.of("node", "nodes", "join", "bootstrap", "zone", "port");
  private static final Set<String> ADDRESSES = Set.of("bind", "listen", "advertise", "client-url");
  private static final Set<String> ONLY_FOR_NODES =
      Set.of("roles", "data-dir", "listen", "advertise");

  /// The first router takes its settings from the nodes.
  static CustomSettings of(ClusterDirectory directory, Role role) throws CommandException {
    List<Machine> sources = configured(directory, role);
    if (sources.isEmpty() && role == Role.ROUTER) {
      sources = configured(directory, Role.NODE);
    }
    List<Map<String, String>> files = new ArrayList<>();
    for (Machine source : sources) {
      files.add(read(directory, source));
    }
    CustomSettings result = new CustomSettings(new TreeMap<>(), new TreeSet<>());
    for (Map<String, String> file : files) {
      file.forEach((name, value) -> {
        if (role == Role.ROUTER && ONLY_FOR_NODES.contains(name)) {
          return;
        }
        if (!ADDRESSES.contains(name)
            && files.stream().allMatch(other -> value.equals(other.get(name)))) {
          result.copied.put(name, value);
        } else {
          result.skipped.add(name);
        }
      });
    }
    return result;
  }

  private static List<Machine> configured(ClusterDirectory directory, Role role) {
    return directory.inventory().all(role).stream()
        .filter(each -> Files.exists(directory.of(each).resolve(ClusterDirectory.SETTINGS)))
        .toList();
  }

  /// Returns the settings of a process that differ from the generated ones.
  private static Map<String, String> read(ClusterDirectory directory, Machine machine)
      throws CommandException {
    Path home = directory.of(machine).toAbsolutePath();
    List<String> generated =
        new ConfigurationFiles(directory.inventory()).server(machine, true).lines().toList();
    Map<String, String> custom = new TreeMap<>();
    SettingsFile.read(home.resolve(ClusterDirectory.SETTINGS))
        .forEach((name, setting) -> {
          String value = setting.value().replace(home + "/", DIRECTORY + "/");
          if (!IDENTITY.contains(name)
              && !generated.contains(ConfigurationFiles.property(name, value))) {
            custom.put(name, value);
          }
        });
    return custom;
  }

  /// Returns a generated configuration with the copied settings in place of its own.
  String applyTo(String generated) {
    return Stream.concat(
            generated.lines().filter(line -> !copied.containsKey(line.split("=", 2)[0])),
            copied.entrySet().stream()
                .map(each -> ConfigurationFiles.property(each.getKey(), each.getValue())))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
