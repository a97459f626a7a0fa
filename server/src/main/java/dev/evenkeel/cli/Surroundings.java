package dev.evenkeel.cli;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;

/// The environment variables and standard streams available to a command.
///
/// @param variables the environment variables
/// @param in standard input
/// @param out standard output, for results
/// @param err standard error, for errors and progress
/// @param isRead whether `out` is a terminal
/// @param isWatched whether `err` is a terminal
public record Surroundings(
    Map<String, String> variables,
    InputStream in,
    PrintStream out,
    PrintStream err,
    boolean isRead,
    boolean isWatched) {
  /// Creates a non-interactive context with empty standard input.
  public Surroundings(Map<String, String> variables, PrintStream out, PrintStream err) {
    this(variables, InputStream.nullInputStream(), out, err, false, false);
  }

  /// Returns the context of the current process.
  public static Surroundings ofProcess() {
    return new Surroundings(
        System.getenv(),
        System.in,
        System.out,
        System.err,
        Terminal.shows(Terminal.OUT),
        Terminal.shows(Terminal.ERR));
  }
}
