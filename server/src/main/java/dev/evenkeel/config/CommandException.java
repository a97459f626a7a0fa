package dev.evenkeel.config;

/// A command failure, with a one-line message for the user and an exit status.
public final class CommandException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  private CommandException(String message, int exitCode) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  /// Creates a runtime failure, such as a port in use or an unusable data directory.
  public static CommandException failure(String reason) {
    return new CommandException(reason, ExitCodes.FAILURE);
  }

  /// Creates a usage error, such as an invalid argument or setting.
  public static CommandException usage(String reason) {
    return new CommandException(reason, ExitCodes.USAGE);
  }

  /// Creates a failure with a specific exit status that scripts can distinguish.
  ///
  /// @param exitCode one of [ExitCodes]
  public static CommandException withExitCode(int exitCode, String reason) {
    return new CommandException(reason, exitCode);
  }

  public int exitCode() {
    return exitCode;
  }
}
