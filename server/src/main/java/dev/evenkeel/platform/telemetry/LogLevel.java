package dev.evenkeel.platform.telemetry;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The lowest severity that a process logs.
public enum LogLevel {
  ERROR,
  WARN,
  INFO,
  DEBUG;

  /// Returns the name in settings, requests and log lines.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<LogLevel> labelled(String label) {
    return Stream.of(values()).filter(each -> each.label().equals(label)).findFirst();
  }
}
