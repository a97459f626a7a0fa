package dev.evenkeel.cluster.catalogue;

import dev.evenkeel.platform.task.BackgroundTask;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Stores the values of the cluster settings in the system item `settings`, from cluster version 6
/// on, and passes every change to this process. Thread-safe.
///
/// A value is stored as the operator wrote it. A release therefore keeps the settings that it does
/// not know.
public final class SettingStore {
  private static final String KEY = "settings";
  private static final SystemRecord.Codec<SortedMap<String, String>> CODEC =
      new SystemRecord.Codec<>(
          values -> new ItemFields().putTexts("values", values), item -> item.texts("values"));

  /// Captures the scheme, and the host with its port.
  private static final Pattern ORIGIN = Pattern.compile("(https?://)(?:[^/?#]*@)?([^/?#]*)");

  private final SystemRecord<SortedMap<String, String>> record;
  private final Consumer<SortedMap<String, String>> listener;
  private final BackgroundTask task = BackgroundTask.onDemand("settings-watch", this::refresh);

  /// Orders reads and writes, so that the listener never returns to older values.
  private final ReentrantLock lock = new ReentrantLock();

  /// Passes the current values to the listener before it returns. Blocks.
  ///
  /// @param listener receives all stored values by name
  public SettingStore(
      SystemTable items, Catalogue catalogue, Consumer<SortedMap<String, String>> listener) {
    this.record = new SystemRecord<>(items, KEY, CODEC);
    this.listener = listener;
    catalogue.onItemChange(KEY::equals, task::wake);
    refresh();
  }

  /// Returns the values that a system table holds, by name.
  public static SortedMap<String, String> in(SystemTable items) {
    return new SystemRecord<>(items, KEY, CODEC).getOrElse(new TreeMap<>());
  }

  /// Whether a setting's value consists of URLs, which may contain secrets.
  public static boolean holdsUrls(String name) {
    return name.equals("alarm-webhook") || name.equals("alertmanager");
  }

  /// Returns a stored value for a response or a log. Any part of a URL but its origin may be a
  /// secret.
  public static String withoutSecrets(String name, String value) {
    if (!holdsUrls(name)) {
      return value;
    }
    // A webhook is a single URL, in which a comma separates nothing.
    return Stream.of(value.split(",", name.equals("alertmanager") ? -1 : 1))
        .filter(url -> !url.isBlank())
        .map(url -> ORIGIN.matcher(url.strip()))
        .map(url -> url.lookingAt() ? url.group(1) + url.group(2) : "(invalid URL)")
        .collect(Collectors.joining(","));
  }

  /// Returns the task that follows the changes of other processes.
  public BackgroundTask task() {
    return task;
  }

  private void refresh() {
    update(UnaryOperator.identity());
  }

  /// Stores or removes one value. Blocks.
  ///
  /// @param value null to remove the stored value
  /// @return the value that was stored before, or null
  public @Nullable String put(String name, @Nullable String value) {
    Map<String, String> before = new TreeMap<>();
    try {
      update(stored -> {
        before.clear();
        before.putAll(stored);
        SortedMap<String, String> next = new TreeMap<>(stored);
        next.compute(name, (_, _) -> value);
        return next;
      });
    } finally {
      // A write that has failed may still have taken effect.
      task.wake();
    }
    return before.get(name);
  }

  private void update(UnaryOperator<SortedMap<String, String>> change) {
    lock.lock();
    try {
      listener.accept(record.update(new TreeMap<>(), change));
    } finally {
      lock.unlock();
    }
  }
}
