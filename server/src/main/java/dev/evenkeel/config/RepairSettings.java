package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.value;

import java.time.Duration;

/// The settings for rebuilding replicas and for scrub.
public final class RepairSettings {
  static final SettingTopic TOPIC = new SettingTopic("Repair and scrub");

  public static final SettingKey<Duration> REBUILD_AFTER =
      TOPIC.add(
          value("rebuild-after", "DURATION", "10m", RepairSettings::rebuildAfter).storedByCluster(),
          "Time that a failed node has to return before its replicas are rebuilt on other nodes, from 1m to 7d; 0 rebuilds at once (default: {default}).");

  public static final SettingKey<Long> COPY_MAX =
      TOPIC.add(
          value("copy-max", "SIZE", SettingValue.DEFAULT_RATE, SettingValue::rate),
          "Maximum bytes per second that a node fetches to rebuild replicas (default: 4MB per CPU under load, otherwise unlimited).");

  public static final SettingKey<Duration> SCRUB_INTERVAL =
      TOPIC.add(
          value("scrub-interval", "DURATION", "24h", SettingValue::duration).storedByCluster(),
          "Time in which scrub verifies all data once, such as 12h or 7d; 0 disables scheduled cycles (default: {default}).");

  public static final SettingKey<Long> SCRUB_MAX =
      TOPIC.add(
          value("scrub-max", "SIZE", SettingValue.DEFAULT_RATE, SettingValue::rate),
          "Maximum bytes per second that this process reads for scrub (default: 4MB per CPU under load, otherwise unlimited).");

  private RepairSettings() {}

  /// A restart takes up to about a minute. A shorter wait would seem to cover it, but would copy
  /// the node's replicas each time.
  private static Duration rebuildAfter(SettingValue value) throws CommandException {
    Duration wait = value.durationUpTo(7);
    if (wait.isPositive() && wait.compareTo(Duration.ofMinutes(1)) < 0) {
      throw value.error(
          ": must be at least 1m, because a restart would otherwise copy the node's replicas;"
              + " use 0 to rebuild without waiting");
    }
    return wait;
  }
}
