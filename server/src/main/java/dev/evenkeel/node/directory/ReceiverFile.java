package dev.evenkeel.node.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.evenkeel.cluster.catalogue.SettingStore;
import dev.evenkeel.platform.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// A node's copy of the alarm receivers that the cluster stores.
///
/// A node that starts without a quorum must page, but cannot read the cluster settings. Without the
/// copy, it would page the receivers of its own configuration, which may be long gone.
///
/// Each line is `name=value`. The file exists only while a receiver is stored, and only its owner
/// can read it. A failure is only logged, because it must not keep a node from serving.
public record ReceiverFile(Path directory) {
  static final String NAME = "alarm-receivers";

  private static final System.Logger LOGGER = System.getLogger(ReceiverFile.class.getName());

  /// Returns the values by setting name.
  public SortedMap<String, String> read() {
    SortedMap<String, String> values = new TreeMap<>();
    Path file = directory.resolve(NAME);
    try {
      if (Files.exists(file)) {
        for (String line : Files.readAllLines(file, UTF_8)) {
          String[] parts = line.split("=", 2);
          if (parts.length == 2 && SettingStore.holdsUrls(parts[0])) {
            values.put(parts[0], parts[1]);
          }
        }
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot read " + file + ": " + e);
    }
    return values;
  }

  /// Saves the receivers among the stored settings, if they have changed. Blocks.
  public void save(Map<String, String> stored) {
    SortedMap<String, String> values = new TreeMap<>(stored);
    values.keySet().removeIf(name -> !SettingStore.holdsUrls(name));
    // A list may have line breaks between its URLs.
    values.replaceAll((_, value) -> value.replaceAll("\\s", ""));
    if (values.equals(read())) {
      return;
    }
    StringBuilder text = new StringBuilder();
    values.forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
    Path file = directory.resolve(NAME);
    try {
      if (values.isEmpty()) {
        DurableFiles.delete(file);
      } else {
        DurableFiles.replace(file, DurableFiles.PRIVATE, next -> Files.writeString(next, text));
      }
    } catch (IOException e) {
      LOGGER.log(System.Logger.Level.WARNING, "cannot update " + file + ": " + e);
    }
  }
}
