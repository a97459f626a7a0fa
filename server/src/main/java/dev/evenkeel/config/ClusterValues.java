package dev.evenkeel.config;

import dev.evenkeel.data.model.GlobalDefinition;
import dev.evenkeel.data.model.Partitioning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Parses the settings that name regions and count partitions.
final class ClusterValues {
  private ClusterValues() {}

  static String region(SettingValue value) throws CommandException {
    return value.matching(
        "[a-z0-9][a-z0-9-]{0,62}", "a valid region name (lowercase letters, digits and dashes)");
  }

  static List<String> regions(SettingValue value) throws CommandException {
    List<String> names = new ArrayList<>();
    for (String name : value.value().isBlank() ? new String[0] : value.value().split(",", -1)) {
      names.add(region(new SettingValue(value.source(), name.strip())));
    }
    if (names.size() == 1
        || names.size() > GlobalDefinition.REPLICAS_MAX
        || Set.copyOf(names).size() < names.size()) {
      throw CommandException.usage(
          value.source()
              + ": must list from 2 to "
              + GlobalDefinition.REPLICAS_MAX
              + " different regions");
    }
    return names;
  }

  /// A restart takes up to about a minute. A shorter wait would seem to cover it, but would copy
  /// the node's replicas each time.
  static Duration rebuildAfter(SettingValue value) throws CommandException {
    Duration wait = value.durationUpTo(7);
    if (wait.isPositive() && wait.compareTo(Duration.ofMinutes(1)) < 0) {
      throw CommandException.usage(
          value.source()
              + ": must be at least 1m, because a restart would otherwise copy the node's replicas;"
              + " use 0 to rebuild without waiting");
    }
    return wait;
  }

  static int partitions(SettingValue value) throws CommandException {
    int count = value.integer(Partitioning.COUNT_MAX);
    if (count == 0) {
      throw CommandException.usage(value.source() + ": must be at least 1");
    }
    return count;
  }
}
