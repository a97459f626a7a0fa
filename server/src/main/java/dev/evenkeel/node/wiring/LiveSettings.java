package dev.evenkeel.node.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.EncryptionSettings;
import dev.evenkeel.config.NodeSettings;
import dev.evenkeel.config.SettingKey;
import dev.evenkeel.config.SettingTopic;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.config.Settings;
import dev.evenkeel.control.settings.ProcessSettings;
import dev.evenkeel.control.settings.ProcessSettings.Own;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.node.directory.ReceiverFile;
import dev.evenkeel.platform.encryption.EncryptionKey;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of this process that must be equal in the whole cluster. Thread-safe.
///
/// A *cluster setting* follows the value that the cluster stores, and has the process's own value
/// while none is stored. A *local setting* is only compared with those of the other processes. The
/// [SettingKey.Scope] of a declaration makes it one or the other.
///
/// The stored values are read as soon as the cluster has a quorum, and before the [Database] starts
/// any component. Only a storage node runs earlier, and sees its own values until then.
public final class LiveSettings implements ProcessSettings {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());

  private final Settings own;
  private final Map<String, SettingKey<?>> followed = new TreeMap<>();
  private final Map<String, IntFunction<Value>> compared = new ConcurrentSkipListMap<>();
  private final Map<String, Supplier<?>> changingDefaults = new ConcurrentHashMap<>();

  /// The stored values that this process can parse, by name.
  private final Map<String, Overriding> overriding = new ConcurrentHashMap<>();

  /// Orders changes of the stored values.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile Map<String, String> stored = Map.of();

  private volatile Consumer<Map<String, String>> copy = _ -> {};

  /// @param settings the process's own, with one stored value
  private record Overriding(Settings settings, Own shown) {}

  public LiveSettings(Settings own) {
    this.own = own;
    keys(SettingKey.Scope.CLUSTER).forEach(key -> followed.put(key.name(), key));
  }

  private static Stream<SettingKey<?>> keys(SettingKey.Scope scope) {
    return SettingTopic.allKeys().stream().filter(key -> key.scope() == scope);
  }

  /// Returns the settings with which the process started, without the stored values.
  Settings atStartup() {
    return own;
  }

  /// Returns the current value of a setting that is set or has a default.
  <T> T get(SettingKey<T> key) {
    return Objects.requireNonNull(find(key), key.name());
  }

  <T> @Nullable T find(SettingKey<T> key) {
    @Nullable Overriding found = overriding.get(key.name());
    return (found == null ? own : found.settings).find(key);
  }

  <T> Supplier<T> follow(SettingKey<T> key) {
    return () -> get(key);
  }

  /// Like [#follow], for a setting whose default can change while the process runs.
  <T> Supplier<T> follow(SettingKey<T> key, Supplier<T> changingDefault) {
    changingDefaults.put(key.name(), changingDefault);
    return () -> Objects.requireNonNullElseGet(find(key), changingDefault);
  }

  /// Compares the local settings with those of the other processes.
  public void compareLocal(NodeEncryption encryption) {
    keys(SettingKey.Scope.COMPARED)
        .forEach(key -> compared.put(key.name(), node -> unstored(node, key)));
    compare(
        EncryptionSettings.ENCRYPTION_KEYS.name(),
        () ->
            encryption.current().all().stream()
                .map(EncryptionKey::id)
                .sorted()
                .collect(Collectors.joining(",")),
        EncryptionSettings.ENCRYPTION_KEYS,
        EncryptionSettings.ENCRYPTION_KEYS_COMMAND);
  }

  /// Compares a value that the process derives from local settings. It must not be secret.
  ///
  /// @param origins the settings of which at most one is its source
  void compare(String name, Supplier<String> current, SettingKey<?>... origins) {
    String source =
        Stream.of(origins)
            .filter(own::isConfigured)
            .map(key -> describe(key, null).source())
            .findFirst()
            .orElse("default");
    compared.put(
        name,
        node -> {
          String text = current.get();
          return value(node, name, new Own(text, source), text);
        });
  }

  /// Uses the receivers in the file until the stored values have been read, and keeps it current.
  public void keepReceiversIn(ReceiverFile file) {
    apply(file.read());
    copy = file::save;
  }

  /// Takes over the values that the cluster stores.
  public void apply(Map<String, String> next) {
    lock.lock();
    try {
      followed.forEach((name, key) -> {
        if (!Objects.equals(next.get(name), stored.get(name))) {
          apply(key, next.get(name));
        }
      });
      stored = next;
      copy.accept(next);
    } finally {
      lock.unlock();
    }
  }

  /// Another release may have stored a value that this one cannot parse. That must not stop the
  /// process, so it then uses its own value.
  private <T> void apply(SettingKey<T> key, @Nullable String text) {
    Value before = current(0, key);
    try {
      if (text == null) {
        overriding.remove(key.name());
      } else {
        Own shown = new Own(SettingStore.withoutSecrets(key.name(), text), CLUSTER);
        overriding.put(key.name(), new Overriding(own.with(key, parse(key, text)), shown));
      }
    } catch (CommandException e) {
      overriding.remove(key.name());
      LOGGER.log(System.Logger.Level.WARNING, "ignoring the stored setting " + e.getMessage());
    }
    Value now = current(0, key);
    if (!now.equals(before)) {
      LOGGER.log(
          System.Logger.Level.INFO,
          "setting " + key.name() + " is now '" + now.text() + "' (source: " + now.source() + ")");
    }
  }

  /// Storing an empty value unsets a setting that has no default.
  private static <T> @Nullable T parse(SettingKey<T> key, String text) throws CommandException {
    return text.isEmpty() && !key.hasDefault() ? null : key.parse(key.name(), text);
  }

  @Override
  public Map<String, String> stored() {
    Map<String, String> shown = new TreeMap<>(stored);
    shown.replaceAll(SettingStore::withoutSecrets);
    return shown;
  }

  @Override
  public List<Value> values(int node) {
    List<Value> values = new ArrayList<>();
    followed.values().forEach(key -> values.add(current(node, key)));
    compared.values().forEach(each -> values.add(each.apply(node)));
    return values;
  }

  @Override
  public @Nullable Own own(String name) {
    @Nullable SettingKey<?> key = followed.get(name);
    return key == null ? null : describe(key, ownValue(key));
  }

  @Override
  public void validate(String name, String value, Collection<String> zones) {
    @Nullable SettingKey<?> key = followed.get(name);
    if (key == null) {
      throw ProcessSettings.notStorable(name);
    }
    try {
      var _ = parse(key, value);
      if (key.equals(NodeSettings.LEADER_ZONES)) {
        NodeSettings.requireAmong(NodeSettings.LEADER_ZONES.parse(name, value), zones);
      }
    } catch (CommandException e) {
      throw ApiException.validation(String.valueOf(e.getMessage()));
    }
  }

  private Value current(int node, SettingKey<?> key) {
    return overriding.get(key.name()) instanceof Overriding(var settings, var shown)
        ? value(node, key.name(), shown, settings.find(key))
        : unstored(node, key);
  }

  private Value unstored(int node, SettingKey<?> key) {
    @Nullable Object value = ownValue(key);
    return value(node, key.name(), describe(key, value), value);
  }

  private @Nullable Object ownValue(SettingKey<?> key) {
    @Nullable Object value = own.find(key);
    @Nullable Supplier<?> changing = changingDefaults.get(key.name());
    return value == null && changing != null ? changing.get() : value;
  }

  private Own describe(SettingKey<?> key, @Nullable Object value) {
    @Nullable SettingValue set = own.shown().get(key.name());
    if (set == null) {
      return new Own(defaultText(key, value), "default");
    }
    return new Own(
        set.value(),
        set.source().equals(key.flag())
            ? "flag"
            : set.source().equals(key.variable()) ? "variable" : "file");
  }

  /// Some defaults depend on other settings, and then differ from the documented one.
  private static String defaultText(SettingKey<?> key, @Nullable Object own) {
    try {
      if (key.parse("", key.defaultValue()).equals(own)) {
        return key.defaultValue();
      }
    } catch (CommandException _) {
      // The setting has no fixed default.
    }
    return switch (own) {
      case Duration time ->
          time.toMillisPart() == 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
      case Number number -> number.toString();
      case ArchiveLocation.Directory(var path) -> "file:" + path;
      case null, default -> "";
    };
  }

  private static Value value(int node, String name, Own shown, @Nullable Object value) {
    // The order of URLs has no effect.
    String text =
        switch (value) {
          case List<?> urls when urls.stream().allMatch(URI.class::isInstance) ->
              urls.stream().map(URI.class::cast).sorted().toList().toString();
          case null, default -> String.valueOf(value);
        };
    String digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    return new Value(node, name, shown.text(), shown.source(), digest);
  }
}
