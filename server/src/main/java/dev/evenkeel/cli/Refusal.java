package dev.evenkeel.cli;

/// A command failure, with a one-line message for the user and an exit status.
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  private Refusal(String message, int exitCode) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  /// Creates a runtime failure, such as a port in use or an unusable data directory.
  public static Refusal because(String reason) {
    return new Refusal(reason, ExitCodes.REFUSED);
  }

  /// Creates a usage error, such as an invalid argument or setting.
  static Refusal misuse(String reason) {
    return new Refusal(reason, ExitCodes.MISUSE);
  }

  /// Creates a failure with a specific exit status that scripts can distinguish.
  ///
  /// @param exitCode one of [ExitCodes]
  static Refusal with(int exitCode, String reason) {
    return new Refusal(reason, exitCode);
  }

  int exitCode() {
    return exitCode;
  }
}
