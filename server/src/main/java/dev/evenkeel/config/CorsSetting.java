package dev.evenkeel.config;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses `--cors-origin` into the form in which browsers send origins.
final class CorsSetting {
  private static final Pattern ORIGIN =
      Pattern.compile("([a-z][a-z0-9+.-]*)://([a-z0-9_.-]+|\\[[0-9a-f:]+])(:[1-9][0-9]{0,4})?/?");

  private CorsSetting() {}

  /// @param setting a comma-separated list, which may be empty
  static Set<String> read(SettingValue setting) throws CommandException {
    Set<String> origins = new HashSet<>();
    for (String each : setting.value().split(",", -1)) {
      String origin = each.strip();
      if (!origin.isEmpty()) {
        origins.add(origin.equals("*") ? origin : normalized(origin, setting.source()));
      }
    }
    return Set.copyOf(origins);
  }

  private static String normalized(String origin, String source) throws CommandException {
    Matcher parts = ORIGIN.matcher(origin.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw CommandException.usage(
          source
              + ": invalid origin '"
              + origin
              + "'; use scheme://host[:port], such as https://app.example.com, or * for all");
    }
    String scheme = parts.group(1);
    String port = parts.group(3);
    boolean isDefaultPort = port == null || Set.of("http:80", "https:443").contains(scheme + port);
    return scheme + "://" + parts.group(2) + (isDefaultPort ? "" : port);
  }
}
