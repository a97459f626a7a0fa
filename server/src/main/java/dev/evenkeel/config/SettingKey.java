package dev.evenkeel.config;

import dev.evenkeel.platform.telemetry.RecentLogs;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The declaration of one setting. Its flag, environment variable, configuration file entry and
/// help text are all derived from it.
///
/// @param name the name in the configuration file, such as `data-dir`
/// @param label the placeholder for the value in help text, such as `PATH`; support bundles redact
///   a `SECRET`, a `COMMAND` or a `URL`
/// @param defaultValue the default as a user would write it; empty if there is none
public record SettingKey<T>(
    Kind kind,
    String name,
    String label,
    String defaultValue,
    Parser<T> parser,
    Scope scope,
    String help) {
  private static final Pattern URL_WITH_CREDENTIALS = Pattern.compile("://[^/?#]*@");

  /// How a setting is written.
  public enum Kind {
    /// A value that must not be empty.
    VALUE,
    /// A value that counts as unset if it is empty.
    OPTIONAL,
    /// A comma-separated list, which may be empty. Its flag can be repeated.
    LIST,
    /// A Boolean, whose flag takes no value.
    SWITCH
  }

  /// How a setting relates to those of the cluster's other processes.
  public enum Scope {
    /// Each process has its own value.
    PROCESS,
    /// The processes must agree, and compare their values. The cluster does not store the setting,
    /// because it grants access to another system, or a node needs it before it has a quorum. The
    /// parsed value's `toString` must be the same in every process and release.
    COMPARED,
    /// The cluster can store a value, which overrides that of each process while it runs.
    CLUSTER
  }

  /// Converts and validates a value. Errors must name the value's source.
  public interface Parser<T> {
    T parse(SettingValue value) throws CommandException;
  }

  static <T> SettingKey<T> value(String name, String label, String defaultValue, Parser<T> parser) {
    return new SettingKey<>(Kind.VALUE, name, label, defaultValue, parser, Scope.PROCESS, "");
  }

  static <T> SettingKey<T> optional(String name, String label, Parser<T> parser) {
    return optional(name, label, "", parser);
  }

  static <T> SettingKey<T> optional(
      String name, String label, String defaultValue, Parser<T> parser) {
    return new SettingKey<>(Kind.OPTIONAL, name, label, defaultValue, parser, Scope.PROCESS, "");
  }

  static <T> SettingKey<T> list(String name, String label, Parser<T> parser) {
    return new SettingKey<>(Kind.LIST, name, label, "", parser, Scope.PROCESS, "");
  }

  static SettingKey<Boolean> toggle(String name) {
    return new SettingKey<>(Kind.SWITCH, name, "", "false", SettingValue::bool, Scope.PROCESS, "");
  }

  SettingKey<T> compared() {
    return new SettingKey<>(kind, name, label, defaultValue, parser, Scope.COMPARED, help);
  }

  SettingKey<T> storedByCluster() {
    return new SettingKey<>(kind, name, label, defaultValue, parser, Scope.CLUSTER, help);
  }

  SettingKey<T> withHelp(String text) {
    String expanded = text.replace("{default}", defaultValue);
    return new SettingKey<>(kind, name, label, defaultValue, parser, scope, expanded);
  }

  /// @param source the origin of the text, which errors name
  public T parse(String source, String text) throws CommandException {
    return parser.parse(new SettingValue(source, text));
  }

  /// The default of a list is empty.
  public boolean hasDefault() {
    return kind == Kind.LIST || !defaultValue.isEmpty();
  }

  /// Returns this setting's entry in a map by name, whose values have the types of their settings.
  @SuppressWarnings("unchecked")
  @Nullable T in(Map<String, @Nullable Object> values) {
    return (T) values.get(name);
  }

  /// Whether every value is a secret, so that the setting has no flag.
  public boolean isSecret() {
    return label.equals("SECRET");
  }

  /// Rejects a flag whose value is or contains a secret.
  public void requireNoSecretIn(String flagValue) throws CommandException {
    if (isSecret() || (label.contains("URL") && URL_WITH_CREDENTIALS.matcher(flagValue).find())) {
      throw CommandException.usage(
          flag()
              + " would show a secret to every user in the process list; set "
              + variable()
              + " instead");
    }
  }

  /// Returns a value for a support bundle. Any part of a URL but its origin may be a secret.
  String withoutSecrets(SettingValue value) throws CommandException {
    return switch (label) {
      case "SECRET", "COMMAND" -> RecentLogs.REDACTED;
      case "URL", "NAME=URL,..." -> origins(parser.parse(value));
      default -> value.value();
    };
  }

  private static String origins(Object parsed) {
    return switch (parsed) {
      case URI url -> url.getScheme() + "://" + url.getRawAuthority().replaceFirst(".*@", "");
      case List<?> urls -> urls.stream().map(SettingKey::origins).collect(Collectors.joining(","));
      case Map<?, ?> named ->
          named.entrySet().stream()
              .map(each -> each.getKey() + "=" + origins(each.getValue()))
              .collect(Collectors.joining(","));
      default -> RecentLogs.REDACTED;
    };
  }

  public String flag() {
    return "--" + name;
  }

  public String variable() {
    return "EVENKEEL_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
  }
}
