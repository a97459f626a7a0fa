package dev.evenkeel.platform.task;

import java.util.Locale;

/// The pace that an operator has chosen for the cluster's jobs.
public enum JobPace {
  PAUSED,
  NORMAL,
  /// Jobs run as on an idle server.
  FULL;

  /// Returns the name that is stored and displayed.
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static JobPace of(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }
}
