package dev.evenkeel.data.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The faults that a test can request; see `docs/develop/test-controls.md`.
public enum FaultKind {
  ERROR,
  ERROR_AFTER_WRITE,
  LATENCY,
  THROTTLE,
  UNPROCESSED,
  CONFLICT,
  STALE_READ,
  INDEX_LAG,
  SHORT_PAGE,
  SLOW_CREATE,
  NO_EXPIRY,
  FAILED_STATEMENT,
  REORDER,
  EMPTY_PAGE,
  REDELIVERY,
  CRASH,
  CRASH_AFTER_WRITE;

  /// Returns the name in the API and on the command line.
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static List<String> labels() {
    return Stream.of(values()).map(FaultKind::label).toList();
  }

  /// @param label one of [#labels]
  public static FaultKind of(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
