package dev.evenkeel.config;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Creates the settings of a node that a test starts.
public final class SettingsFixture {
  private SettingsFixture() {}

  /// Returns the default settings with a free port, overridden by settings such as `zones=1`.
  public static Settings of(Path dataDirectory, String... overrides) {
    List<String> names = SettingTopic.allKeys().stream().map(SettingKey::name).toList();
    Map<String, String> flags =
        new HashMap<>(Map.of("port", "0", "data-dir", dataDirectory.toString()));
    Map<String, String> variables = new HashMap<>();
    for (String override : overrides) {
      String[] parts = override.split("=", 2);
      if (!names.contains(parts[0])) {
        throw new IllegalArgumentException("unknown setting: " + override);
      }
      // A flag cannot hold a secret.
      if (override.matches("initial-key-secret=.*|.*://[^/]*@.*")) {
        variables.put(SettingTopic.allKeys().get(names.indexOf(parts[0])).variable(), parts[1]);
      } else {
        flags.put(parts[0], parts[1]);
      }
    }
    try {
      return SettingsReader.read(flags, variables);
    } catch (CommandException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /// Returns the `nodes` setting that lists these peers.
  public static String nodes(Map<Integer, MemberSettings.Peer> peers) {
    return peers.entrySet().stream()
        .map(peer -> peer.getKey() + "=" + peer.getValue().zone() + "@" + peer.getValue())
        .collect(Collectors.joining(",", "nodes=", ""));
  }
}
