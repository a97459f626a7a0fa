package dev.evenkeel.node.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.cluster.message.SettingsMessage.Value;
import dev.evenkeel.config.ArchiveLocation;
import dev.evenkeel.config.CommandException;
import dev.evenkeel.config.SettingKey;
import dev.evenkeel.config.SettingKeys;
import dev.evenkeel.config.SettingValue;
import dev.evenkeel.config.SiteSettings;
import dev.evenkeel.control.settings.ProcessSettings;
import dev.evenkeel.control.settings.ProcessSettings.Own;
import dev.evenkeel.data.model.ApiException;
import dev.evenkeel.node.directory.ReceiverFile;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The settings of this process that must be equal in the whole cluster. [LiveOptions] lists them.
/// Thread-safe.
///
/// A *cluster setting* follows the value that the cluster stores, and has the process's own value
/// while none is stored. A *local setting* is only compared with those of the other processes.
public final class LiveSettings implements ProcessSettings {
  private static final System.Logger LOGGER = System.getLogger(Database.class.getName());

  /// The settings that were set explicitly, by name and without secrets.
  private final Map<String, SettingValue> configured;

  private final Map<String, Live<?>> followed = new ConcurrentSkipListMap<>();
  private final Map<String, IntFunction<Value>> compared = new ConcurrentSkipListMap<>();

  /// Orders changes of the stored values and new followers.
  private final ReentrantLock lock = new ReentrantLock();

  private volatile Map<String, String> stored = Map.of();

  private volatile Consumer<Map<String, String>> copy = _ -> {};

  /// The current value of a cluster setting. Reading it costs one volatile read.
  private final class Live<T> implements Supplier<T> {
    private final SettingKey<?> key;
    private final SettingKey.Parser<T> parser;
    private final T own;
    private volatile InForce<T> current;

    Live(SettingKey<?> key, SettingKey.Parser<T> parser, T own) {
      this.key = key;
      this.parser = parser;
      this.own = own;
      this.current = new InForce<>(own, describe(key, own));
    }

    @Override
    public T get() {
      return current.value;
    }

    /// Another release may have stored a value that this one cannot parse. That must not stop the
    /// process, so it then uses its own value.
    void apply(@Nullable String text) {
      InForce<T> next = new InForce<>(own, describe(key, own));
      try {
        if (text != null) {
          next =
              new InForce<>(
                  parse(text), new Own(SettingStore.withoutSecrets(key.name(), text), CLUSTER));
        }
      } catch (CommandException e) {
        LOGGER.log(System.Logger.Level.WARNING, "ignoring the stored setting " + e.getMessage());
      }
      if (!next.equals(current)) {
        LOGGER.log(
            System.Logger.Level.INFO,
            "setting "
                + key.name()
                + " is now '"
                + next.shown.text()
                + "' (source: "
                + next.shown.source()
                + ")");
      }
      current = next;
    }

    T parse(String text) throws CommandException {
      return parser.parse(new SettingValue(key.name(), text));
    }
  }

  private record InForce<T>(T value, Own shown) {}

  /// @param configured see [Settings#shown]
  public LiveSettings(Map<String, SettingValue> configured) {
    this.configured = configured;
  }

  /// Makes a setting a cluster setting, and returns its current value.
  ///
  /// The stored values are read as soon as the cluster has a quorum, and before the [Database]
  /// starts any component. Only a storage node runs earlier, and sees its own value until then.
  <T> Supplier<T> follow(SettingKey<T> key, T own) {
    return follow(key, key.parser(), own);
  }

  /// Like [#follow], for a setting whose default can change while the process runs.
  <T> Supplier<T> followChanging(SettingKey<T> key, Supplier<T> own) {
    AtomicReference<Live<T>> live = new AtomicReference<>(follow(key, key.parser(), own.get()));
    return () -> {
      T now = own.get();
      if (!now.equals(Objects.requireNonNull(live.get()).own)) {
        live.set(follow(key, key.parser(), now));
      }
      return Objects.requireNonNull(live.get()).get();
    };
  }

  /// Like [#follow], for a setting that can be unset. Storing an empty value unsets it.
  <T> Supplier<Optional<T>> followOptional(SettingKey<T> key, @Nullable T own) {
    return follow(
        key,
        text -> text.value().isEmpty() ? Optional.empty() : Optional.of(key.parser().parse(text)),
        Optional.ofNullable(own));
  }

  private <T> Live<T> follow(SettingKey<?> key, SettingKey.Parser<T> parser, T own) {
    lock.lock();
    try {
      Live<T> live = new Live<>(key, parser, own);
      live.apply(stored.get(key.name()));
      followed.put(key.name(), live);
      return live;
    } finally {
      lock.unlock();
    }
  }

  /// Compares a local setting with the other processes.
  ///
  /// @param own the parsed value, whose `toString` must be the same in every process
  void compare(SettingKey<?> key, @Nullable Object own) {
    compared.put(key.name(), node -> value(node, key.name(), describe(key, own), own));
  }

  /// Compares a value that the process derives from local settings. It must not be secret.
  ///
  /// @param origins the settings of which at most one is its source
  void compare(String name, Supplier<String> current, SettingKey<?>... origins) {
    String source =
        Stream.of(origins)
            .filter(key -> configured.containsKey(key.name()))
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
      followed.forEach((name, live) -> {
        if (!Objects.equals(next.get(name), stored.get(name))) {
          live.apply(next.get(name));
        }
      });
      stored = next;
      copy.accept(next);
    } finally {
      lock.unlock();
    }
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
    followed.forEach((name, live) -> {
      InForce<?> current = live.current;
      values.add(value(node, name, current.shown, current.value));
    });
    compared.values().forEach(each -> values.add(each.apply(node)));
    return values;
  }

  @Override
  public @Nullable Own own(String name) {
    @Nullable Live<?> live = followed.get(name);
    return live == null ? null : describe(live.key, live.own);
  }

  @Override
  public void validate(String name, String value, Collection<String> zones) {
    @Nullable Live<?> live = followed.get(name);
    if (live == null) {
      throw ProcessSettings.notStorable(name);
    }
    try {
      var _ = live.parse(value);
      if (live.key.equals(SettingKeys.LEADER_ZONES)) {
        List<String> leaders =
            SettingKeys.LEADER_ZONES.parser().parse(new SettingValue(name, value));
        new SiteSettings(Duration.ZERO, leaders).requireAmong(zones);
      }
    } catch (CommandException e) {
      throw ApiException.validation(String.valueOf(e.getMessage()));
    }
  }

  private Own describe(SettingKey<?> key, @Nullable Object own) {
    @Nullable SettingValue set = configured.get(key.name());
    if (set == null) {
      return new Own(defaultText(key, own), "default");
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
      if (key.parser().parse(new SettingValue("", key.defaultValue())).equals(own)) {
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
          case Optional<?> optional -> optional.map(Object::toString).orElse("null");
          case List<?> urls when urls.stream().allMatch(URI.class::isInstance) ->
              urls.stream().map(URI.class::cast).sorted().toList().toString();
          case null, default -> String.valueOf(value);
        };
    String digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    return new Value(node, name, shown.text(), shown.source(), digest);
  }
}
