package dev.evenkeel.control.testing;

import java.util.Locale;

/// A part of a test that a client runs when a [Sweep] names it.
enum Step {
  BEFORE("Requests before the action"),
  ACTION("Requests of the action"),

  /// All actions of a race, side by side.
  ACTIONS("Requests of the actions"),

  /// The action again, after a crash.
  REPEAT("Requests of the repeated action"),
  CHECK("Requests of the check"),

  /// Replaces the check after a crash.
  AFTER_FAILURE("Requests of the check after the failure");

  private final String heading;

  Step(String heading) {
    this.heading = heading;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the heading of the step's requests in a report.
  String heading() {
    return heading;
  }

  /// Whether the step is the application's code, and not the test's own.
  boolean isOfApplication() {
    return this == ACTION || this == ACTIONS || this == REPEAT;
  }
}
