package dev.evenkeel.data.monitoring;

import java.util.Locale;

/// Where the outcome of a request was observed.
public enum Source {
  /// At the router that served the request.
  SERVER,

  /// In an application, after the SDK's retries.
  CLIENT,

  /// In an application, for each attempt.
  ATTEMPT,

  /// In a canary.
  CANARY;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
