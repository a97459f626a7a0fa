package dev.evenkeel.config;

import java.net.URI;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A service that is compatible with Kinesis or SQS, and what clients may name in it.
///
/// @param names the allowed streams or queues
/// @param endpoint null only if there are no names
/// @param profile the AWS profile with the credentials; null for those of the process
public record ServiceSettings(Set<String> names, @Nullable URI endpoint, @Nullable String profile) {
  public static final ServiceSettings NONE = new ServiceSettings(Set.of(), null, null);

  static Set<String> names(SettingValue list) throws CommandException {
    Set<String> names = new TreeSet<>();
    for (String entry : list.value().split(",", -1)) {
      if (entry.strip().matches("[\\w.-]{1,128}")) {
        names.add(entry.strip());
      } else if (!entry.isBlank()) {
        throw CommandException.usage(
            list.source()
                + ": '"
                + entry
                + "' is not a name; expected letters, digits, '-', '_' and '.'");
      }
    }
    return names;
  }

  static URI endpoint(SettingValue value) throws CommandException {
    URI url = MonitoringSettings.url(value);
    if (!url.getRawPath().matches("/?") || url.getRawQuery() != null || url.getUserInfo() != null) {
      throw CommandException.usage(value.source() + ": expected a URL with only a host and a port");
    }
    return url;
  }
}
