package dev.evenkeel.config;

import static dev.evenkeel.config.SettingKey.optional;
import static dev.evenkeel.config.SettingKey.toggle;
import static dev.evenkeel.config.SettingKey.value;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings of the process: its address, its directory, its memory and its supervision.
public final class ServerSettings {
  /// The system property that the launcher sets to [#MEMORY] in megabytes, or to `auto` if the JVM
  /// has sized the heap.
  public static final String MEMORY_PROPERTY = "evenkeel.memory";

  static final SettingTopic TOPIC = new SettingTopic("Server");

  public static final SettingKey<Integer> PORT =
      TOPIC.everyday(
          value("port", "N", "8000", value -> value.integer(MemberSettings.PORT_MAX)),
          "Port for client requests; 0 picks a free port (default: {default}).");

  public static final SettingKey<String> BIND =
      TOPIC.everyday(
          value("bind", "ADDRESS", "127.0.0.1", SettingValue::nonEmpty),
          "Address to listen on (default: {default}). A non-loopback address requires an access key and TLS.");

  public static final SettingKey<Path> DATA_DIR =
      TOPIC.everyday(
          value("data-dir", "PATH", "evenkeel-data", SettingValue::path),
          "Data directory; created if it does not exist (default: ./{default}).");

  public static final SettingKey<Boolean> IN_MEMORY =
      TOPIC.everyday(
          toggle("in-memory"), "Keep all data in memory. It is lost when the process exits.");

  /// The launcher, `packaging/run`, applies it before the JVM starts.
  public static final SettingKey<Long> MEMORY =
      TOPIC.everyday(
          value("memory", "SIZE", "", value -> value.bytesAtLeast(400L << 20, "400 MB")),
          "Memory for the whole process (default: up to about 1.4GB, or the container's limit if that is lower).");

  public static final SettingKey<String> REGION =
      TOPIC.everyday(
          value("region", "NAME", "local", ServerSettings::region),
          "Region name used in ARNs and signatures (default: {default}).");

  /// The file cannot set this, so it is not in [SettingTopic#allKeys].
  public static final SettingKey<Path> CONFIG =
      TOPIC.everyday(
          optional("config", "FILE", "evenkeel.properties", SettingValue::path),
          "Configuration file (default: ./{default} if it exists).");

  public static final SettingKey<Boolean> KEEP_VERSION =
      TOPIC.add(
          toggle("keep-version"),
          "Do not finalize an upgrade at startup, so that the previous release can still open the data.");

  public static final SettingKey<Duration> STOP_WAIT =
      TOPIC.add(
          value("stop-wait", "DURATION", "0", SettingValue::duration),
          "After SIGTERM, keep serving for up to this time while stopping this node would make data unavailable (default: {default}).");

  public static final SettingKey<Path> READY_FILE =
      TOPIC.add(
          optional("ready-file", "FILE", SettingValue::path),
          "Write the endpoint to this file when the server is ready. The file is removed on shutdown.");

  public static final SettingKey<Boolean> EXIT_WITH_PARENT =
      TOPIC.add(toggle("exit-with-parent"), "Stop when the parent process exits or is killed.");

  private ServerSettings() {}

  static void resolve(SettingsReader reader) throws CommandException {
    // The launcher reads the file with a simpler parser. A limit that it missed has no effect.
    if (reader.find(MEMORY) != null && "auto".equals(System.getProperty(MEMORY_PROPERTY))) {
      throw CommandException.usage(
          "the launcher cannot read the setting memory; write it on one line, as in memory=2GB");
    }
  }

  /// Only `start` checks this rule. Other commands in the same container see the environment
  /// variable, but not the flag `--node`.
  public static Duration stopWait(Settings settings) throws CommandException {
    @Nullable SettingValue value = settings.shown().get(STOP_WAIT.name());
    if (value != null
        && !settings.get(STOP_WAIT).isZero()
        && !settings.isConfigured(NodeSettings.NODE)) {
      throw value.error(" applies only to a node of a multi-node cluster; pass --node");
    }
    return settings.get(STOP_WAIT);
  }

  static String region(SettingValue value) throws CommandException {
    return value.matching(
        "[a-z0-9][a-z0-9-]{0,62}", "a valid region name (lowercase letters, digits and dashes)");
  }
}
