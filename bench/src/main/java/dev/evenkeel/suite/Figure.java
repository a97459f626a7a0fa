package dev.evenkeel.suite;

/// One line of the report.
///
/// @param name what was measured
/// @param value the result
/// @param target the target value, or empty if there is none
/// @param met whether the target is met
/// @param detail how the result was obtained
record Figure(String name, String value, String target, boolean met, String detail) {
  /// Creates an informational result that has no target.
  static Figure note(String name, String value, String detail) {
    return new Figure(name, value, "", true, detail);
  }

  /// Returns a copy with a further detail.
  Figure with(String more) {
    return new Figure(name, value, target, met, detail + "; " + more);
  }

  /// Returns a copy that is labeled as the result of another commit.
  Figure at(String commit) {
    return new Figure(name + ", at " + commit, value, target, met, detail);
  }

  /// Returns the one-word verdict for the report.
  String verdict() {
    return target.isEmpty() ? "" : met ? "met" : "**missed**";
  }
}
