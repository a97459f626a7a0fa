package dev.evenkeel.config;

/// The process exit statuses.
public final class ExitCodes {
  public static final int OK = 0;
  public static final int FAILURE = 1;
  public static final int USAGE = 2;

  /// The item or table does not exist.
  public static final int NOT_FOUND = 4;

  /// The server is unreachable.
  public static final int UNREACHABLE = 5;

  /// Some lines of a file were rejected; the rest were processed.
  public static final int PARTIAL = 6;

  /// The work was started but is not finished, and needs the operator to continue.
  public static final int INCOMPLETE = 7;

  /// An internal error; `EX_SOFTWARE` in sysexits.h.
  public static final int BUG = 70;

  private ExitCodes() {}
}
