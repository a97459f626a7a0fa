package dev.evenkeel.cli;

/// The process exit statuses.
final class ExitCodes {
  static final int DONE = 0;
  static final int REFUSED = 1;
  static final int MISUSE = 2;

  /// The item or table does not exist.
  static final int NOT_FOUND = 4;

  /// The server is unreachable.
  static final int UNREACHED = 5;

  /// Some lines of a file were rejected; the rest were processed.
  static final int PARTLY = 6;

  /// An internal error; `EX_SOFTWARE` in sysexits.h.
  static final int BUG = 70;

  private ExitCodes() {}
}
