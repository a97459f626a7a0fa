package dev.evenkeel.config;

import dev.evenkeel.platform.encryption.KeySource;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The settings for encryption, and for restores from other archives.
///
/// @param hasEncryptedVolumes what the operator has declared
/// @param sources the archives that may be read, by name
/// @param sourceKeys more keys for reading them
public record ProtectionSettings(
    KeySource keys,
    boolean hasEncryptedVolumes,
    Map<String, RestoreSource> sources,
    KeySource sourceKeys) {
  public static final ProtectionSettings NONE =
      new ProtectionSettings(new KeySource.None(), false, Map.of(), new KeySource.None());

  private static final Pattern SOURCE = Pattern.compile("([\\w.-]{1,64})=(.+)");

  static KeySource keyFile(SettingValue path) throws CommandException {
    return new KeySource.File(path.path().toAbsolutePath());
  }

  static Map<String, RestoreSource> sources(SettingValue list) throws CommandException {
    Map<String, RestoreSource> sources = new TreeMap<>();
    for (String entry : list.value().split(",", -1)) {
      Matcher parts = SOURCE.matcher(entry.strip());
      if (parts.matches()) {
        if (sources.containsKey(parts.group(1))) {
          throw CommandException.usage(
              list.source() + ": '" + parts.group(1) + "' is listed twice; remove one entry");
        }
        sources.put(
            parts.group(1), RestoreSource.parse(new SettingValue(list.source(), parts.group(2))));
      } else if (!entry.isBlank()) {
        throw CommandException.usage(
            list.source()
                + ": '"
                + entry.replaceFirst("\\?.*", "")
                + "' is neither NAME=s3://bucket/prefix nor NAME=file:/path");
      }
    }
    return sources;
  }
}
