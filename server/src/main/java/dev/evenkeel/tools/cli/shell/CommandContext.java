package dev.evenkeel.tools.cli.shell;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;

/// The environment variables and standard streams available to a command.
///
/// @param variables the environment variables
/// @param in standard input
/// @param out standard output, for results
/// @param err standard error, for errors and progress
/// @param isOutTerminal whether `out` is a terminal
/// @param isErrTerminal whether `err` is a terminal
public record CommandContext(
    Map<String, String> variables,
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean isOutTerminal,
    boolean isErrTerminal) {
  /// Creates a non-interactive context with empty standard input.
  public CommandContext(Map<String, String> variables, PrintStream out, PrintStream err) {
    this(variables, InputStream.nullInputStream(), out, err, false, false);
  }

  /// Returns the context of the current process.
  public static CommandContext ofProcess() {
    return new CommandContext(
        System.getenv(),
        System.in,
        System.out,
        System.err,
        Terminal.isTerminal(Terminal.OUT),
        Terminal.isTerminal(Terminal.ERR));
  }
}
