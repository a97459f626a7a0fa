package dev.evenkeel.config;

import static dev.evenkeel.config.ServerSettings.CONFIG;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads each setting from, in order of precedence, a flag, an environment variable, the
/// configuration file and the default.
///
/// The `resolve` method of each topic uses the reader to enforce the rules that involve several
/// settings, and to set the defaults that depend on other settings.
public final class SettingsReader {
  /// The name that Windows Notepad gives the file, with an extension that Explorer hides.
  private static final Path CONFIG_RENAMED = Path.of(CONFIG.defaultValue() + ".txt");

  private final Map<String, String> flags;
  private final Map<String, String> variables;
  private final Map<String, SettingValue> file;

  /// The values that have been parsed or set so far, by name.
  private final Map<String, @Nullable Object> values = new HashMap<>();

  private SettingsReader(
      Map<String, String> flags, Map<String, String> variables, Map<String, SettingValue> file) {
    this.flags = flags;
    this.variables = variables;
    this.file = file;
  }

  /// Reads the settings from all sources.
  ///
  /// @param flags the command-line flags, by name without leading dashes
  /// @param variables the environment variables
  /// @throws CommandException if a value is invalid; the message names its source
  public static Settings read(Map<String, String> flags, Map<String, String> variables)
      throws CommandException {
    Map<String, SettingValue> file = new SettingsReader(flags, variables, Map.of()).readFile();
    return new SettingsReader(flags, variables, file).resolve();
  }

  /// Like [#read], but ignores the environment and the configuration file.
  public static Settings readFlags(Map<String, String> flags) throws CommandException {
    return new SettingsReader(flags, Map.of(), Map.of()).resolve();
  }

  /// A topic comes after those whose resolved values it uses.
  private Settings resolve() throws CommandException {
    @Nullable MemberSettings member = NodeSettings.resolve(this);
    ServerSettings.resolve(this);
    TestSettings.resolve(this, member);
    BackupSettings.resolve(this, member);
    BucketSettings buckets = IntegrationSettings.resolve(this, member);
    CapacitySettings.resolve(this, member);
    MonitoringSettings.resolve(this);
    SecuritySettings.Secrets secrets = SecuritySettings.resolve(this);
    EncryptionSettings.resolve(this);
    Map<String, SettingValue> shown = new TreeMap<>();
    for (SettingKey<?> key : SettingTopic.allKeys()) {
      // Parses the value first, because the advice to use the variable suits only a valid one.
      var _ = find(key);
      if (flags.containsKey(key.name())) {
        key.requireNoSecretIn(flags.get(key.name()));
      }
      if (isSet(key)) {
        shown.put(key.name(), value(key).part(key.withoutSecrets(value(key))));
      }
    }
    return new Settings(values, member, buckets, secrets, shown);
  }

  private Map<String, SettingValue> readFile() throws CommandException {
    Path path = get(CONFIG);
    if (!isSet(CONFIG) && !Files.exists(path)) {
      if (Files.exists(CONFIG_RENAMED)) {
        throw CommandException.usage(
            CONFIG_RENAMED
                + " has an extra .txt extension, probably added by an editor; rename it to "
                + path);
      }
      return Map.of();
    }
    return SettingsFile.read(path);
  }

  /// Returns the value of a setting that is set or has a default.
  <T> T get(SettingKey<T> key) throws CommandException {
    return Objects.requireNonNull(find(key), key.name());
  }

  <T> @Nullable T find(SettingKey<T> key) throws CommandException {
    if (!values.containsKey(key.name()) && (isSet(key) || key.hasDefault())) {
      set(key, key.parser().parse(value(key)));
    }
    return key.in(values);
  }

  <T> void set(SettingKey<T> key, @Nullable T value) {
    values.put(key.name(), value);
  }

  <T> void setDefault(SettingKey<T> key, @Nullable T value) {
    if (!isSet(key)) {
      set(key, value);
    }
  }

  boolean isSet(SettingKey<?> key) {
    return configured(key) != null;
  }

  void require(String rule, SettingKey<?>... keys) throws CommandException {
    for (SettingKey<?> key : keys) {
      if (!isSet(key)) {
        throw CommandException.usage(rule + ": " + key.flag() + " is missing");
      }
    }
  }

  /// Rejects any of the settings that has a value other than `false` or the empty string.
  void reject(String reason, SettingKey<?>... keys) throws CommandException {
    for (SettingKey<?> key : keys) {
      if (isSet(key) && !value(key).value().matches("(?i)(false)?")) {
        throw error(key, reason);
      }
    }
  }

  CommandException error(SettingKey<?> key, String reason) {
    return value(key).error(reason);
  }

  String source(SettingKey<?> key) {
    return value(key).source();
  }

  private SettingValue value(SettingKey<?> key) {
    @Nullable SettingValue found = configured(key);
    return found != null ? found : new SettingValue("default of " + key.flag(), key.defaultValue());
  }

  private @Nullable SettingValue configured(SettingKey<?> key) {
    @Nullable String flag = flags.get(key.name());
    @Nullable String variable = variables.get(key.variable());
    @Nullable SettingValue found =
        flag != null
            ? new SettingValue(key.flag(), flag)
            : variable != null ? new SettingValue(key.variable(), variable) : file.get(key.name());
    return found != null && found.value().isEmpty() && key.kind() == SettingKey.Kind.OPTIONAL
        ? null
        : found;
  }
}
