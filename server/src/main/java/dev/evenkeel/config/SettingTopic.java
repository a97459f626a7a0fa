package dev.evenkeel.config;

import java.util.ArrayList;
import java.util.List;

/// The settings under one heading of the help text, in the order of their declarations.
public final class SettingTopic {
  private final String heading;
  private final List<SettingKey<?>> keys = new ArrayList<>();
  private final List<SettingKey<?>> everyday = new ArrayList<>();

  SettingTopic(String heading) {
    this.heading = heading;
  }

  /// Returns the topics in the order of the help text.
  public static List<SettingTopic> all() {
    return List.of(
        ServerSettings.TOPIC,
        NodeSettings.TOPIC,
        SecuritySettings.TOPIC,
        BackupSettings.TOPIC,
        MonitoringSettings.TOPIC,
        EncryptionSettings.TOPIC,
        CapacitySettings.TOPIC,
        RepairSettings.TOPIC,
        IntegrationSettings.TOPIC,
        TestSettings.TOPIC);
  }

  /// Returns every setting that a configuration file can contain.
  public static List<SettingKey<?>> allKeys() {
    List<SettingKey<?>> keys = new ArrayList<>();
    all().forEach(topic -> keys.addAll(topic.keys));
    keys.removeIf(key -> key.name().equals(ServerSettings.CONFIG.name()));
    return keys;
  }

  /// Declares a setting that only `evenkeel help all` lists.
  ///
  /// @param help the help text, in which `{default}` stands for the default
  <T> SettingKey<T> add(SettingKey<T> undescribed, String help) {
    SettingKey<T> key = undescribed.withHelp(help);
    keys.add(key);
    return key;
  }

  /// Like [#add], for a setting that `--help` also lists.
  <T> SettingKey<T> everyday(SettingKey<T> undescribed, String help) {
    SettingKey<T> key = add(undescribed, help);
    everyday.add(key);
    return key;
  }

  public String heading() {
    return heading;
  }

  /// Returns the names of the everyday flags, or of all flags if `isComplete`.
  public List<String> flagNames(boolean isComplete) {
    return (isComplete ? keys : everyday)
        .stream().filter(key -> !key.isSecret()).map(SettingKey::name).toList();
  }
}
